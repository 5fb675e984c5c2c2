ARG BASE

FROM ${BASE} AS java
# Slim images lack the folder, without which the JDK's package fails.
RUN mkdir -p /usr/share/man/man1 && apt-get update -qq \
 && apt-get install -yqq --no-install-recommends openjdk-17-jdk-headless >/dev/null
RUN jlink --no-header-files --no-man-pages --output /java --add-modules java.management,java.naming,java.sql,jdk.httpserver
COPY jars /app
COPY Service.java /
RUN javac -cp '/app/*' -d /app /Service.java

FROM ${BASE}
COPY --from=java /java /opt/java
COPY --from=java /app /app
USER 65534
EXPOSE 8080
CMD ["/opt/java/bin/java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", "/app:/app/*", "Service"]
