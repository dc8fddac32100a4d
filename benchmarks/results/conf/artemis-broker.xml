<configuration xmlns="urn:activemq">
  <core xmlns="urn:activemq:core">
    <persistence-enabled>true</persistence-enabled>
    <security-enabled>false</security-enabled>
    <max-disk-usage>-1</max-disk-usage>
    <journal-type>NIO</journal-type>
    <!-- What "artemis create" would measure: about the time of one sync. -->
    <journal-buffer-timeout>200000</journal-buffer-timeout>
    <acceptors>
      <acceptor name="mqtt">tcp://127.0.0.1:24262?protocols=MQTT</acceptor>
    </acceptors>
  </core>
</configuration>
