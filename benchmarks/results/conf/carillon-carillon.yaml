# Everything else is at its default; above all storage.fsync is always.
node:
  dataDir: data
listeners:
  tcp:
    type: mqtt
    bind: 127.0.0.1:23226
  tls:
    type: mqtts
    bind: 127.0.0.1:23227
    tls:
      certificate: server.pem
      privateKey: server.key
http:
  bind: 127.0.0.1:0
admin:
  bind: 127.0.0.1:0
mqtt:
  receiveMax: 65535
  maxInflight: 1024
  outbound:
    maxBytes: 64MiB
  queue:
    maxMessages: 100000000
    maxBytes: 1TiB
