<?xml version="1.0" encoding="UTF-8"?>
<configuration>
	<!-- The standard output carries the answers of the worker processes. -->
	<appender name="error" class="ch.qos.logback.core.ConsoleAppender">
		<target>System.err</target>
		<encoder>
			<pattern>%d %-5level %logger{30} [%thread] %msg%n</pattern>
		</encoder>
	</appender>
	<root level="WARN">
		<appender-ref ref="error" />
	</root>
</configuration>
