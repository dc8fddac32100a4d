# Devices with TLS at a fixed address, browsers through a gateway, and the console for the operators' namespace.
listeners:
  mqtts: {enabled: true}
  ws: {port: 80, path: /live}
tls: {secretName: mqtt-certificate}
access: {usersSecretName: users}
service:
  type: LoadBalancer
  loadBalancerIP: 192.0.2.10
  externalIPs: [192.0.2.11]
  nodePorts: {mqtts: 30883}
httpRoute:
  enabled: true
  parentRefs: [{name: public, namespace: gateways, sectionName: https}]
  hostnames: ["*.example.org"]
config:
  listeners:
    ws: {trustedProxies: [10.244.0.0/16], forwardedHeader: forwarded}
  admin:
    bind: 0.0.0.0:9883
    http: {bind: "0.0.0.0:8480"}
    users: ana=admin
    tls: {certificate: /etc/carillon/tls/tls.crt, privateKey: /etc/carillon/tls/tls.key}
networkPolicy:
  adminFrom:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: operators}}
updateStrategy:
  rollingUpdate: {partition: 2}
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms:
        - matchExpressions: [{key: disk, operator: In, values: [ssd]}]
topologySpreadConstraints:
  - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}
