<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>aeterna</groupId>
        <artifactId>aeterna-chaos-relocations-parent</artifactId>
        <version>1</version>
    </parent>
    <artifactId>aeterna-chaos-relocations</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <packaging>pom</packaging>
    <description>Redirects projects that depend on 0.1.0-SNAPSHOT to the current version</description>

    <modules>
        <module>base.xml</module>
        <module>audit.xml</module>
        <module>core.xml</module>
        <module>drivers.xml</module>
        <module>aeterna.xml</module>
        <module>cli.xml</module>
        <module>bench.xml</module>
    </modules>
</project>
