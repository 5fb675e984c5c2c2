# Without BASE it is built in a package's folder, for a registry of one's own.
ARG BASE=debian:12-slim

FROM ${BASE} AS java
# Slim images lack the folder, without which the JDK's package fails.
RUN mkdir -p /usr/share/man/man1 && apt-get update -qq \
 && apt-get install -yqq --no-install-recommends openjdk-17-jdk-headless >/dev/null
RUN jlink --no-header-files --no-man-pages --output /java \
      --add-modules java.base,java.logging,java.management,java.naming,java.security.jgss,java.sql,jdk.crypto.ec,jdk.httpserver,jdk.net,jdk.unsupported

FROM ${BASE}
COPY --from=java /java /opt/java
COPY lib /opt/probe
USER 65534
EXPOSE 10250
# The optimizing compiler would take processors from what is measured. Answers go out at once: by how long one takes, clocks are compared.
ENTRYPOINT ["/opt/java/bin/java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:MaxRAMPercentage=60", "-XX:-UsePerfData", \
            "-Duser.language=en", "-Dsun.net.httpserver.nodelay=true", "-cp", "/opt/probe/*", "aeterna.chaos.probe.ProbeMain"]
