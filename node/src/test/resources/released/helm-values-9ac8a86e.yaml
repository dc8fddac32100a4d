# The cluster's nodes. Three bear the loss of one, five (with five replicas) the loss of two. To have fewer
# nodes later, let those that go give up their data first: see "Fewer nodes" in README.md.
replicaCount: 3

image:
  # Build it from docker/Dockerfile and push it where your nodes can pull it.
  repository: carillon
  # Without it the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of secrets with which to pull.
  pullSecrets: []

# Instead of a name made of the release's and the chart's.
fullnameOverride: ""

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

# Where clients connect; the ports are the service's.
listeners:
  mqtt: {enabled: true, port: 1883}
  ws: {enabled: true, port: 8083, path: /mqtt}
  # These two need tls.
  mqtts: {enabled: false, port: 8883}
  wss: {enabled: false, port: 8084, path: /mqtt}

# The certificate that clients see. It is read again when it changes.
tls:
  # Secret of type kubernetes.io/tls. The key has to be PKCS#8.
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
  # Secret with tls.crt, tls.key (PKCS#8) and ca.crt, an authority that signs nodes and nothing else.
  secretName: ""
  # Or let cert-manager make it, by an issuer with a CA of its own.
  certManager:
    enabled: false
    issuerRef: {name: "", kind: Issuer, group: cert-manager.io}

# Whatever else conf/carillon.yaml of the distribution knows, as it stands there. Nobody gets in without a
# client certificate until access or auth say otherwise; to try it out: auth: {allowAnonymous: true}.
config: {}

# More options for Java, such as -Xmx3g. Without them half of the memory limit is the heap's.
javaOptions: ""

service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  annotations: {}
  loadBalancerClass: ""
  loadBalancerSourceRanges: []
  # Local keeps clients' addresses and saves a hop; the load balancer has to look at healthCheckNodePort.
  externalTrafficPolicy: Cluster
  # [IPv6], or both. Nodes then listen on all addresses of both kinds.
  ipFamilies: []
  ipFamilyPolicy: ""

persistence:
  size: 20Gi
  # Fast fsync is what QoS 1 and 2 wait for: local or provisioned SSDs. Without a name the default class.
  storageClassName: ""
  accessModes: [ReadWriteOnce]
  annotations: {}
  # What becomes of the volumes when the release goes, and when there are fewer nodes: Retain or Delete.
  whenDeleted: Retain
  whenScaled: Retain

# A memory limit is needed: the heap is half of it. README.md tells how much for how many clients.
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

podDisruptionBudget:
  enabled: true

# Nodes on different hosts: soft (where possible), hard or none.
antiAffinity: soft
# And evenly in different zones, where possible.
topologyKey: topology.kubernetes.io/zone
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
podAnnotations: {}
podLabels: {}

# Nodes find each other in plain text: only they may reach those ports.
networkPolicy:
  enabled: true
  # Who may connect to listeners and who may read metrics, as in a NetworkPolicy's "from"; empty: anybody.
  clientsFrom: []
  metricsFrom: []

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
extraVolumes: []
extraVolumeMounts: []
