<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>io.github.atomixspring</groupId>
		<artifactId>atomix-spring-boot-parent</artifactId>
		<version>0.1.0-SNAPSHOT</version>
		<relativePath>../../pom.xml</relativePath>
	</parent>
	<artifactId>atomix-integrations</artifactId>
	<name>Atomix Integrations</name>
	<description>Tests with message brokers and Spring Batch</description>
	<properties>
		<!-- All its tests are slow ones. -->
		<surefire.failIfNoTests>false</surefire.failIfNoTests>
		<jar.skipIfEmpty>true</jar.skipIfEmpty>
	</properties>
	<dependencies>
		<dependency>
			<groupId>io.github.atomixspring</groupId>
			<artifactId>atomix-spring-boot-starter-test</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-jdbc</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-batch-jdbc</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-kafka</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-jms</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.kafka</groupId>
			<artifactId>spring-kafka-test</artifactId>
			<scope>test</scope>
			<exclusions>
				<!-- It brings RocksDB, which is larger than the broker. -->
				<exclusion>
					<groupId>org.apache.kafka</groupId>
					<artifactId>kafka-streams-test-utils</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
		<dependency>
			<groupId>org.apache.activemq</groupId>
			<artifactId>activemq-broker</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.apache.artemis</groupId>
			<artifactId>artemis-jakarta-server</artifactId>
			<!-- Spring Boot 4.0.0 does not manage this group. -->
			<version>2.53.0</version>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>com.h2database</groupId>
			<artifactId>h2</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>
	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-surefire-plugin</artifactId>
				<configuration>
					<systemPropertyVariables>
						<h2.bindAddress>127.0.0.1</h2.bindAddress>
					</systemPropertyVariables>
				</configuration>
			</plugin>
		</plugins>
	</build>
	<profiles>
		<!-- No other step of CI builds this module, so this one must run all its tests, whatever their tags are. -->
		<profile>
			<id>only-slow</id>
			<properties>
				<groups />
				<surefire.failIfNoTests>true</surefire.failIfNoTests>
			</properties>
		</profile>
	</profiles>
</project>
