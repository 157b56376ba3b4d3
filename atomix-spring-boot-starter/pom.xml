<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>io.github.atomixspring</groupId>
		<artifactId>atomix-spring-boot-parent</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>
	<artifactId>atomix-spring-boot-starter</artifactId>
	<name>Atomix Spring Boot Starter</name>
	<description>The one dependency an application adds</description>
	<properties>
		<module.name>io.github.atomixspring.boot.starter</module.name>
		<publish.skip>false</publish.skip>
	</properties>
	<dependencies>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter</artifactId>
		</dependency>
		<dependency>
			<groupId>io.github.atomixspring</groupId>
			<artifactId>atomix-spring-boot-autoconfigure</artifactId>
		</dependency>
		<!-- Atomix does not use it. Applications of the first releases got it from here, and may serve application/cbor. -->
		<dependency>
			<groupId>tools.jackson.dataformat</groupId>
			<artifactId>jackson-dataformat-cbor</artifactId>
		</dependency>
	</dependencies>
</project>
