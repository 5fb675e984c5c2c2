# Without BASE it is built in a package's folder, for a registry of one's own.
ARG BASE=debian:13-slim

# The project's base image is Debian 12, which has no Java 25.
FROM ${BASE} AS debian
RUN . /etc/os-release; [ "$VERSION_ID" -ge 13 ] || { \
      sed -i s/bookworm/trixie/ /etc/apt/sources.list && apt-get update -qq \
      && DEBIAN_FRONTEND=noninteractive apt-get dist-upgrade -yqq >/dev/null && apt-get clean && rm -rf /var/lib/apt/lists/*; }

FROM debian AS java
# Slim images lack the folder, without which the JDK's package fails.
RUN mkdir -p /usr/share/man/man1 && apt-get update -qq \
 && apt-get install -yqq --no-install-recommends openjdk-25-jdk-headless >/dev/null
RUN jlink --no-header-files --no-man-pages --output /java \
      --add-modules java.base,java.logging,java.management,java.naming,java.security.jgss,java.sql,jdk.httpserver,jdk.net,jdk.unsupported

FROM debian
COPY --from=java /java /opt/java
COPY lib /opt/probe
USER 65534
EXPOSE 10250
# The optimizing compiler would take processors from what is measured. Answers go out at once: by how long one takes, clocks are compared.
ENTRYPOINT ["/opt/java/bin/java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:MaxRAMPercentage=60", "-XX:-UsePerfData", \
            "-Duser.language=en", "-Dsun.net.httpserver.nodelay=true", "-cp", "/opt/probe/*", "aeterna.chaos.probe.ProbeMain"]
