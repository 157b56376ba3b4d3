<?xml version="1.0" encoding="UTF-8"?>
<configuration>
	<!-- The standard output carries what the nodes tell the suite. -->
	<appender name="error" class="ch.qos.logback.core.ConsoleAppender">
		<target>System.err</target>
		<encoder>
			<pattern>%d %-5level %logger{30} [%thread] %msg%n</pattern>
		</encoder>
	</appender>
	<!-- Few lines, which tell who took over, who joined, and when the registry was back. -->
	<logger name="io.github.atomixspring.internal.registry" level="INFO" />
	<root level="WARN">
		<appender-ref ref="error" />
	</root>
</configuration>
