# Of all charts of a release: global.imageRegistry is for images that name none, as image.repository may, and
# global.imagePullSecrets are added to image.pullSecrets.
global: {}

# The cluster's nodes. Three bear the loss of one, five (with five replicas) the loss of two. To have fewer
# nodes later, let those that go give up their data first: see "Fewer nodes" in README.md.
replicaCount: 3

image:
  # Build it from docker/Dockerfile and push it where your nodes can pull it.
  repository: carillon
  # Without it the chart's appVersion.
  tag: ""
  # Such as sha256:...; wins over the tag.
  digest: ""
  pullPolicy: IfNotPresent
  # Names of secrets with which to pull.
  pullSecrets: []

# Instead of a name made of the release's and the chart's.
fullnameOverride: ""
# For all objects and pods, but not for volume claims, whose template no upgrade may change.
commonLabels: {}

cluster:
  # Copies of durable state: 3 survive the loss of one node, 5 of two, 1 and 2 of none.
  replicas: 3
  # Parts of all durable state; fixed once the cluster has run.
  shards: 16
  # How nodes find each other: dns (the headless service's name) or kubernetes (asks the API; makes a Role).
  discovery: dns
  # The cluster's DNS domain.
  domain: cluster.local
  # Label of the pod that names its zone, so that copies are kept in different ones. Kubernetes 1.35 and
  # newer copy topology.kubernetes.io/zone from the node; it has to be there, or the node does not start.
  zoneLabel: ""

# Where clients connect; the ports are the service's. nodePort is for those that have to have a certain one.
# More listeners, with load balancers or certificates of their own, go under config.listeners: what they bind
# to at all addresses is a port of the pod and its service, too.
listeners:
  mqtt: {enabled: true, port: 1883}
  ws: {enabled: true, port: 8083, path: /mqtt}
  # These two need tls.
  mqtts: {enabled: false, port: 8883}
  wss: {enabled: false, port: 8084, path: /mqtt}
  # Sensors, by UDP, with a service of their own; the second is encrypted and needs tls.
  mqttsn: {enabled: false, port: 1884}
  mqttsns: {enabled: false, port: 8885}

# The certificate that clients see. It is read again when it changes.
tls:
  # Secret of type kubernetes.io/tls.
  secretName: ""
  # Or let cert-manager make that secret.
  certManager:
    enabled: false
    issuerRef: {name: "", kind: Issuer, group: cert-manager.io}
    # The names that clients use. Without any, those of the service in the cluster, which no public
    # authority signs.
    dnsNames: []
  # Client certificates: none, optional or required. The secret's ca.crt has who signs them.
  clientAuth: none
  clientCaSecretName: ""

# Who may connect, and do what. Nodes follow within two minutes when a secret changes; for more ways see config.
access:
  # Secret whose key users has lines of USER:HASH, as mosquitto_passwd writes them.
  usersSecretName: ""
  # Secret whose key acl.yaml has the access rules.
  aclSecretName: ""

# Certificates with which nodes know each other, and that encrypt messages between them.
nodeTls:
  # The chart makes one where there is no other: for new releases, always or never. Nodes with and without
  # don't understand each other, so read "Encryption between nodes" in README.md before you change this.
  generate: new
  # Secret with tls.crt, tls.key and ca.crt, an authority that signs nodes and nothing else.
  secretName: ""
  # Or let cert-manager make it, by an issuer with a CA of its own.
  certManager:
    enabled: false
    issuerRef: {name: "", kind: Issuer, group: cert-manager.io}

# Whatever else conf/carillon.yaml of the distribution knows, as it stands there. Nobody gets in without a
# client certificate until access or auth say otherwise; to try it out: auth: {allowAnonymous: true}.
config: {}

# More options for Java, such as -Xmx3g. Without them nearly half of the memory limit is the heap's.
javaOptions: ""

service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  # With mqtts or wss, NodePort and LoadBalancer leave out mqtt and ws, which then have a service of their own
  # for clients in the cluster, NAME-internal. True publishes them nevertheless.
  publishPlaintext: false
  annotations: {}
  # By listener, those of config.listeners too: {mqtts: 30883}. Wins over a listener's nodePort.
  nodePorts: {}
  # Addresses that lead to your hosts. They are outside the cluster, as publishPlaintext means it.
  externalIPs: []
  # More ports, as in a Service, for sidecars: [{name: rest, port: 80, targetPort: 8000}].
  extraPorts: []
  # The address to ask the load balancer for; the service for sensors asks for the same.
  loadBalancerIP: ""
  loadBalancerClass: ""
  loadBalancerSourceRanges: []
  # Local keeps clients' addresses and saves a hop; the load balancer has to look at healthCheckNodePort.
  externalTrafficPolicy: Cluster
  # [IPv6], or both. Nodes then listen on all addresses of both kinds.
  ipFamilies: []
  ipFamilyPolicy: ""

# WebSocket through an ingress controller, which ends TLS: the path of listeners.ws leads to that listener.
ingress:
  enabled: false
  className: ""
  annotations: {}
  # Without any, all names.
  hosts: []
  # Secret of type kubernetes.io/tls for them.
  tlsSecretName: ""

# The same through the Gateway API.
httpRoute:
  enabled: false
  # The gateways, as in an HTTPRoute: [{name: public, namespace: gateways}].
  parentRefs: []
  annotations: {}
  hostnames: []

persistence:
  # False is for tests: a node's data, up to size, lies on its host and goes with its pod. No upgrade can change it.
  enabled: true
  size: 20Gi
  # Fast fsync is what QoS 1 and 2 wait for: local or provisioned SSDs. Without a name the default class.
  storageClassName: ""
  accessModes: [ReadWriteOnce]
  annotations: {}
  # What becomes of the volumes when the release goes, and when there are fewer nodes: Retain or Delete.
  whenDeleted: Retain
  whenScaled: Retain

# A node divides its memory limit, from 384Mi on; without one it takes all of the host's for its own. README.md tells how much for how many clients.
resources:
  requests: {cpu: 500m, memory: 2Gi}
  limits: {memory: 2Gi}

# A stopping node hands its shards on and tells its clients within this time; Kubernetes waits longer.
shutdownTimeoutSeconds: 60
# A node stops so long after Kubernetes was told: by then no new clients are sent to it.
preStopSeconds: 5
# Longest start until the node answers at all: a slow disk may have much to read.
startupSeconds: 900
# So long a node has to stay ready until the next one is restarted.
minReadySeconds: 10
# As in a StatefulSet: {rollingUpdate: {partition: 2}} tries an upgrade on the last node, {type: OnDelete} leaves it to you.
updateStrategy: {}
# Timings as in a pod: initialDelaySeconds, periodSeconds, timeoutSeconds and failureThreshold. Without them a node
# is asked every 5 s for startupSeconds, restarted after 6 failures 10 s apart, and not ready after 2 that are 5 s apart.
startupProbe: {}
livenessProbe: {}
readinessProbe: {}

podDisruptionBudget:
  enabled: true

# Nodes on different hosts: soft (where possible), hard or none.
antiAffinity: soft
# Instead of antiAffinity, as in a pod.
affinity: {}
# And evenly in different zones, where possible.
topologyKey: topology.kubernetes.io/zone
# Instead of topologyKey, as in a pod; without a labelSelector they are about the nodes of this release.
topologySpreadConstraints: []
# The distribution has native code for arm64, too, but has been tested on amd64 only. For arm64 build the
# image on such a machine and change this.
nodeSelector:
  kubernetes.io/arch: amd64
tolerations: []
priorityClassName: ""

serviceAccount:
  # Without a name one is made for the release.
  name: ""
  annotations: {}

# Kernel settings of the pod, such as {name: net.core.somaxconn, value: "16384"}.
sysctls: []
# Nodes run as user and group 10001. False leaves runAsUser, runAsGroup and fsGroup to OpenShift, which refuses fixed ones.
fixedUserId: true
# As in a pod; what is set here wins.
podSecurityContext: {}
containerSecurityContext: {}
podAnnotations: {}
podLabels: {}

# Nodes find each other in plain text: only they may reach those ports.
networkPolicy:
  enabled: true
  # Who may connect to listeners and who may read metrics, as in a NetworkPolicy's "from"; empty: anybody.
  clientsFrom: []
  metricsFrom: []
  # The same for the admin API and the console, if config.admin.bind or
  # config.admin.http.bind lets others than the pod itself call.
  adminFrom: []

metrics:
  # For the Prometheus operator; labels are those that it looks for.
  serviceMonitor: {enabled: false, interval: 15s, labels: {}}
  # Alerts.
  prometheusRule: {enabled: false, labels: {}}
  # Grafana's dashboards as ConfigMaps, which its sidecar finds by the label.
  dashboards: {enabled: false, labels: {grafana_dashboard: "1"}, annotations: {}}

# Adds nodes when they are busy and never removes one, since each has data. Read "More nodes" first.
autoscaling:
  enabled: false
  maxReplicas: 5
  targetCPUUtilizationPercentage: 75

# As in a pod. CARILLON_... variables win over config.
extraEnv: []
# All keys of a secret or config map as variables: [{secretRef: {name: passwords}}].
extraEnvFrom: []
# Secrets need defaultMode: 0440, or everybody on the pod can read them.
extraVolumes: []
extraVolumeMounts: []
initContainers: []
# Containers that start after those and before the node, and stop after it: for what it needs, such as a database's proxy.
sidecars: []
# Containers that start and stop together with the node.
extraContainers: []
