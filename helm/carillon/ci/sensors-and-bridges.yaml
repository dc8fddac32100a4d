# Clients with TLS from outside, sensors by UDP, another broker, and the admin API for those who have a token.
listeners:
  mqtts: {enabled: true}
  mqttsn: {enabled: true, port: 10000}
  mqttsns: {enabled: true, nodePort: 30885}
tls: {secretName: mqtt-certificate}
service: {type: LoadBalancer}
config:
  listeners:
    balanced: {type: mqtt, bind: "0.0.0.0:1885", proxy: {networks: 10.0.0.0/8}}
    http: {type: ws, bind: "0.0.0.0:8085"}
    beacons-of-plant-7: {type: mqttsn, bind: "0.0.0.0:10001"}
    sidecar: {type: mqtt, bind: "127.0.0.1:1999"}
  mqttsn:
    predefinedTopics: [1=meters/power]
  bridges:
    headquarters:
      remotes: [mqtt.example.org:8883]
      topics: ['measured/# out 1 "" plant-7/']
      tls: {enabled: true}
  sinks:
    history:
      topics: ['sensors/#']
      postgres:
        url: postgresql://carillon@postgres/iot
        columns: {time: '${time}', celsius: '${payload.temperature}'}
networkPolicy:
  clientsFrom:
    - ipBlock: {cidr: 10.0.0.0/8}
