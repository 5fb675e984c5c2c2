<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <groupId>org.example</groupId>
    <artifactId>our-scenarios</artifactId>
    <version>1.0-SNAPSHOT</version>

    <properties>
        <maven.compiler.release>25</maven.compiler.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <!-- One run tests one stack: Aeterna's, unless -Dchaos.stack is set. The other stack's scenarios are excluded. -->
        <other.scenarios>**/WebsiteIT.java</other.scenarios>
    </properties>

    <dependencies>
        <dependency>
            <groupId>aeterna</groupId>
            <artifactId>aeterna-chaos</artifactId>
            <version>2.0.0</version>
            <!-- The launcher provides it, and its libraries, to the extensions in src/main. -->
            <scope>provided</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <version>3.16.0</version>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <version>3.7.0</version>
            </plugin>
            <plugin>
                <!-- Runs the classes named *IT. -->
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-failsafe-plugin</artifactId>
                <version>3.7.0</version>
                <configuration>
                    <!-- The optimizing compiler would take CPU from the testbed. -->
                    <argLine>-XX:+UseSerialGC -XX:TieredStopAtLevel=1</argLine>
                    <excludes>
                        <exclude>${other.scenarios}</exclude>
                    </excludes>
                </configuration>
                <executions>
                    <execution>
                        <goals>
                            <goal>integration-test</goal>
                            <goal>verify</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>custom-stack</id>
            <activation>
                <property>
                    <name>chaos.stack</name>
                </property>
            </activation>
            <properties>
                <other.scenarios>**/PoolerLossIT.java</other.scenarios>
            </properties>
        </profile>
    </profiles>
</project>
