<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>io.github.atomixspring</groupId>
		<artifactId>atomix-spring-boot-parent</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>
	<artifactId>atomix-verification</artifactId>
	<packaging>pom</packaging>
	<name>Atomix Verification</name>
	<description>Lists the modules that test and measure the product from outside</description>
	<modules>
		<module>atomix-migrations</module>
		<module>atomix-benchmarks</module>
		<module>atomix-faults</module>
	</modules>
	<!-- The brokers are large downloads, which the README's commands with -Pquick must not need. -->
	<profiles>
		<profile>
			<id>verification</id>
			<modules>
				<module>atomix-integrations</module>
			</modules>
		</profile>
		<profile>
			<id>slow</id>
			<modules>
				<module>atomix-integrations</module>
			</modules>
		</profile>
		<profile>
			<id>long</id>
			<modules>
				<module>atomix-integrations</module>
			</modules>
		</profile>
	</profiles>
</project>
