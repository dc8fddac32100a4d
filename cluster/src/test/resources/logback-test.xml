<!-- Tests speak up only when something is wrong. -->
<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <!-- Tests parse the standard output of child processes. -->
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %thread %logger{0} - %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Its tests break connections all the time, and look at what is said where it matters. -->
  <logger name="io.carillon.cluster.link" level="off"/>
  <!-- Members that vanish and come back are what these tests are about. -->
  <logger name="com.hazelcast" level="off"/>
  <logger name="io.carillon.cluster.membership" level="off"/>
  <!-- Its elections and refusals are what the tests are about. -->
  <logger name="io.microraft" level="off"/>
  <logger name="io.carillon.cluster.replication.raft" level="off"/>
  <root level="warn">
    <appender-ref ref="out"/>
  </root>
</configuration>
