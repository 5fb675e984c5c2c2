<project xmlns="http://maven.apache.org/POM/4.0.0">
    <!-- do_not_remove: published-with-gradle-metadata -->
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>aeterna</groupId>
        <artifactId>aeterna-chaos-relocations</artifactId>
        <version>0.1.0-SNAPSHOT</version>
        <relativePath>pom.xml</relativePath>
    </parent>
    <artifactId>aeterna-chaos-bench</artifactId>
    <packaging>pom</packaging>
    <distributionManagement>
        <relocation><version>${current.version}</version></relocation>
    </distributionManagement>
</project>
