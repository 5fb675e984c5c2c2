ARG JRE=eclipse-temurin:25-jre
FROM ${JRE}
COPY target/notes-1.jar /notes.jar
USER 65534
CMD ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-jar", "/notes.jar"]
