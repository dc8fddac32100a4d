<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.carillon</groupId>
    <artifactId>carillon</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>carillon-base</artifactId>
  <name>Carillon base</name>
  <description>Utilities for all modules: event loops, binary fields, text files and PEM</description>

  <dependencies>
    <!-- Reads private keys in all common formats. -->
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.carillon</groupId>
      <artifactId>carillon-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-pkitesting</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The version and the commit. Without git or .git, the commit is -Dcarillon.commit, or unknown. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <exec executable="git" dir="${project.basedir}/../.." outputproperty="carillon.commit"
                      errorproperty="git.error" failifexecutionfails="false">
                  <arg line="--git-dir=.git describe --always --dirty --abbrev=8 --exclude=*"/>
                </exec>
                <echo file="${project.build.directory}/version.properties"
                      message="version=${project.version}${line.separator}commit=${carillon.commit}"/>
                <!-- Only if it differs: a new file would make all modules compile again. -->
                <property name="release.dir" value="${project.build.outputDirectory}/io/carillon/release"/>
                <copy todir="${release.dir}" overwrite="true">
                  <fileset dir="${project.build.directory}" includes="version.properties">
                    <different targetdir="${release.dir}"/>
                  </fileset>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
