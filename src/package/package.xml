<?xml version="1.0" encoding="UTF-8"?>
<!-- What ./chaos package makes. The files that a run reads are in the project's own jars, for Maven projects that run scenarios as well. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
    <id>package</id>
    <formats>
        <format>tar.gz</format>
    </formats>
    <!-- Modes are given, as the builder's umask may be strict. -->
    <files>
        <file>
            <source>${checkout}/chaos</source>
            <outputDirectory>bin</outputDirectory>
            <fileMode>0755</fileMode>
        </file>
        <file>
            <source>${project.build.directory}/package/classpath</source>
            <outputDirectory>lib</outputDirectory>
            <fileMode>0644</fileMode>
        </file>
        <file>
            <source>${checkout}/harness/core/target/classes/aeterna/chaos/home/version</source>
            <fileMode>0644</fileMode>
        </file>
        <!-- Built in the package's folder, it is the image of the probes. -->
        <file>
            <source>${checkout}/images/offline/probe/Dockerfile</source>
            <outputDirectory>probe</outputDirectory>
            <fileMode>0644</fileMode>
        </file>
    </files>
    <fileSets>
        <fileSet>
            <directory>${checkout}</directory>
            <outputDirectory/>
            <includes>
                <include>README.md</include>
                <include>CHANGELOG.md</include>
                <include>CONTRIBUTING.md</include>
                <include>docs/**</include>
                <include>examples/**</include>
            </includes>
            <excludes>
                <exclude>**/target/**</exclude>
            </excludes>
            <fileMode>0644</fileMode>
            <directoryMode>0755</directoryMode>
        </fileSet>
    </fileSets>
    <dependencySets>
        <dependencySet>
            <outputDirectory>lib</outputDirectory>
            <scope>runtime</scope>
            <useProjectArtifact>false</useProjectArtifact>
            <fileMode>0644</fileMode>
            <directoryMode>0755</directoryMode>
        </dependencySet>
    </dependencySets>
</assembly>
