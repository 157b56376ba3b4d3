# The image of the manifests in deploy/kubernetes. In the root of the built repository:
#   docker build -f deploy/image/Dockerfile -t atomix-server:0.1.0 .
FROM eclipse-temurin:25-jre

# The cache only fits the Java, the files and the JVM options that it was recorded with, so
# it is made here. Set options such as another collector above, in JAVA_TOOL_OPTIONS.
RUN --mount=source=deploy/image/train.sh,target=/build/train.sh \
	--mount=source=atomix-spring-sample/target/atomix-spring-sample.jar,target=/build/atomix-spring-sample.jar \
	sh /build/train.sh /build/atomix-spring-sample.jar /opt/atomix \
	&& install -d -o 10001 -g 10001 /var/lib/atomix

# Java reads this also when a manifest replaces the command.
ENV JDK_JAVA_OPTIONS=@/opt/atomix/java.options
USER 10001:10001
WORKDIR /var/lib/atomix
ENTRYPOINT ["java", "-jar", "/opt/atomix/atomix-spring-sample.jar"]
