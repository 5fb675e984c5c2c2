<project xmlns="http://maven.apache.org/POM/4.0.0">
    <modelVersion>4.0.0</modelVersion>
    <groupId>aeterna</groupId>
    <artifactId>aeterna-chaos-relocations-parent</artifactId>
    <version>1</version>
    <packaging>pom</packaging>
    <description>Redirects projects that depend on a version before 1.1.0 to the current one</description>

    <modules>
        <module>0.1.0-SNAPSHOT</module>
        <module>1.0.0</module>
    </modules>

    <properties>
        <current.version>1.2.0</current.version>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <!-- The modules of a version share their build directory. -->
        <gradle.metadata>${project.build.directory}/${project.artifactId}</gradle.metadata>
    </properties>

    <!-- Gradle takes only the dependencies of a relocated artifact, without its jar. It reads relocation.module instead of a POM that has
         the comment "do_not_remove". -->
    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-resources-plugin</artifactId>
                <version>3.4.0</version>
                <executions>
                    <execution>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>copy-resources</goal>
                        </goals>
                        <configuration>
                            <outputDirectory>${gradle.metadata}</outputDirectory>
                            <resources>
                                <resource>
                                    <directory>${maven.multiModuleProjectDirectory}/src/package/relocations</directory>
                                    <includes>
                                        <include>relocation.module</include>
                                    </includes>
                                    <filtering>true</filtering>
                                </resource>
                            </resources>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>build-helper-maven-plugin</artifactId>
                <version>3.6.1</version>
                <executions>
                    <execution>
                        <goals>
                            <goal>attach-artifact</goal>
                        </goals>
                        <configuration>
                            <artifacts>
                                <artifact>
                                    <file>${gradle.metadata}/relocation.module</file>
                                    <type>module</type>
                                </artifact>
                            </artifacts>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
