<!-- An application's own configuration, which CarillonIT expects to stay in force. -->
<configuration>
  <appender name="application" class="ch.qos.logback.core.read.ListAppender"/>
  <root level="INFO">
    <appender-ref ref="application"/>
  </root>
</configuration>
