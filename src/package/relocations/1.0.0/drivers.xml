<project xmlns="http://maven.apache.org/POM/4.0.0">
    <!-- do_not_remove: published-with-gradle-metadata -->
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>aeterna</groupId>
        <artifactId>aeterna-chaos-relocations</artifactId>
        <version>1.0.0</version>
        <relativePath>pom.xml</relativePath>
    </parent>
    <artifactId>aeterna-chaos-drivers</artifactId>
    <packaging>pom</packaging>
    <distributionManagement>
        <relocation><version>${current.version}</version></relocation>
    </distributionManagement>
</project>
