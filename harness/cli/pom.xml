<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>aeterna</groupId>
        <artifactId>aeterna-chaos-parent</artifactId>
        <version>1.1.0</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>aeterna-chaos</artifactId>
    <description>The whole harness, with its command line</description>

    <dependencies>
        <!-- A JUnit project does not need it. -->
        <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>aeterna</groupId>
            <artifactId>aeterna-chaos-base</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>aeterna</groupId>
            <artifactId>aeterna-chaos-audit</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>aeterna</groupId>
            <artifactId>aeterna-chaos-core</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>aeterna</groupId>
            <artifactId>aeterna-chaos-drivers</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>aeterna</groupId>
            <artifactId>aeterna-chaos-aeterna</artifactId>
            <version>${project.version}</version>
        </dependency>
        <dependency>
            <groupId>org.apache.commons</groupId>
            <artifactId>commons-lang3</artifactId>
        </dependency>
        <dependency>
            <groupId>org.junit.platform</groupId>
            <artifactId>junit-platform-launcher</artifactId>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
        </dependency>
        <dependency>
            <groupId>aeterna</groupId>
            <artifactId>aeterna-chaos-base</artifactId>
            <version>${project.version}</version>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>aeterna</groupId>
            <artifactId>aeterna-chaos-core</artifactId>
            <version>${project.version}</version>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>aeterna</groupId>
            <artifactId>aeterna-chaos-aeterna</artifactId>
            <version>${project.version}</version>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.squareup.okhttp3</groupId>
            <artifactId>okhttp-jvm</artifactId>
        </dependency>
        <dependency>
            <groupId>com.squareup.okhttp3</groupId>
            <artifactId>mockwebserver3</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>tools.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
        <dependency>
            <groupId>com.networknt</groupId>
            <artifactId>json-schema-validator</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <!-- Collects the sources of the types with @API. -->
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-antrun-plugin</artifactId>
                <version>3.2.0</version>
                <executions>
                    <execution>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <delete dir="${project.build.directory}/api"/>
                                <copy todir="${project.build.directory}/api" includeEmptyDirs="false" preservelastmodified="true">
                                    <fileset dir="${checkout}/harness" includes="*/src/main/java/**/*.java">
                                        <containsregexp expression="^@API"/>
                                    </fileset>
                                    <cutdirsmapper dirs="4"/>
                                </copy>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <!-- Javadoc for the public API of all modules. -->
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-javadoc-plugin</artifactId>
                <version>3.11.2</version>
                <configuration>
                    <doctitle>aeterna-chaos ${project.version}</doctitle>
                    <bottom>Members annotated with @API(status = INTERNAL) are not part of the public API.</bottom>
                    <sourcepath>${project.build.directory}/api</sourcepath>
                    <jarOutputDirectory>${checkout}/target</jarOutputDirectory>
                    <show>public</show>
                    <use>false</use>
                    <quiet>true</quiet>
                    <notimestamp>true</notimestamp>
                    <doclint>none</doclint>
                    <detectJavaApiLink>false</detectJavaApiLink>
                    <detectOfflineLinks>false</detectOfflineLinks>
                    <additionalJOptions>
                        <option>-J-XX:+UseSerialGC</option>
                        <option>-J-XX:TieredStopAtLevel=1</option>
                    </additionalJOptions>
                </configuration>
                <executions>
                    <execution>
                        <goals>
                            <goal>jar</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
