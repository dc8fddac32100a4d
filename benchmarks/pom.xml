<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.carillon</groupId>
    <artifactId>carillon</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>carillon-benchmarks</artifactId>
  <name>Carillon benchmarks</name>
  <description>The load generator, the fault checker and the comparison with other brokers</description>

  <properties>
    <!-- JMH's generated code is its own, and its states are complete once they are set up. picocli sets @Spec fields. -->
    <errorprone.moduleOptions>-XepExcludedPaths:.*/generated-sources/.* -XepOpt:NullAway:CustomInitializerAnnotations=org.openjdk.jmh.annotations.Setup -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Spec</errorprone.moduleOptions>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.carillon</groupId>
      <artifactId>carillon-node</artifactId>
    </dependency>
    <dependency>
      <groupId>io.carillon</groupId>
      <artifactId>carillon-testkit</artifactId>
    </dependency>
    <!-- The command lines of all programs here. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <!-- The client libraries of the application suite. -->
    <dependency>
      <groupId>com.hivemq</groupId>
      <artifactId>hivemq-mqtt-client</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.paho</groupId>
      <artifactId>org.eclipse.paho.client.mqttv3</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.paho</groupId>
      <artifactId>org.eclipse.paho.mqttv5.client</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.carillon</groupId>
      <artifactId>carillon-api-grpc</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- Certificates for the tests of TLS, made while they run. -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-pkitesting</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- JMH makes the code that calls each benchmark. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <!-- The distribution: target/carillon-bench with bin and lib. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>distribution</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="node" value="${project.basedir}/../node"/>
                <property name="dist" value="${project.build.directory}/carillon-bench"/>
                <property name="rocksdb.jar" value="rocksdbjni-${rocksdb.version}.jar"/>
                <delete dir="${dist}/lib"/>
                <copy todir="${dist}" preservelastmodified="true">
                  <fileset dir="src/main/dist"/>
                  <fileset dir="${node}/src/main/dist" includes="lib/java-home.sh"/>
                </copy>
                <chmod dir="${dist}/bin" includes="*" perm="755"/>
                <copy todir="${dist}/lib" flatten="true" preservelastmodified="true">
                  <restrict>
                    <path refid="maven.runtime.classpath"/>
                    <name name="*.jar"/>
                    <not>
                      <name name="${rocksdb.jar}"/>
                    </not>
                  </restrict>
                  <fileset file="${project.build.directory}/${project.build.finalName}.jar"/>
                  <!-- The node's, without the natives of other systems. -->
                  <fileset file="${node}/target/carillon/lib/${rocksdb.jar}"/>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>slowest-tests</id>
            <phase>verify</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <exec executable="${project.basedir}/../.ci/slowest" failifexecutionfails="false"/>
              </target>
            </configuration>
          </execution>
          <!-- The last words of a build. -->
          <execution>
            <id>left-out</id>
            <phase>verify</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${tests.all}</skip>
              <target>
                <echo>Not run: slow tests, tests with clusters or other programs, and the linters.</echo>
                <echo>.ci/run installs what they need (Debian, as root) and runs them; .ci/soak runs the long, randomized tests.</echo>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
