<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>aeterna</groupId>
        <artifactId>aeterna-chaos-relocations-parent</artifactId>
        <version>1</version>
    </parent>
    <artifactId>aeterna-chaos-relocations</artifactId>
    <version>1.0.0</version>
    <packaging>pom</packaging>
    <description>Redirects projects that depend on 1.0.0 to the current version</description>

    <modules>
        <module>base.xml</module>
        <module>audit.xml</module>
        <module>core.xml</module>
        <module>drivers.xml</module>
        <module>junit.xml</module>
        <module>aeterna.xml</module>
        <module>cli.xml</module>
        <module>bench.xml</module>
    </modules>
</project>
