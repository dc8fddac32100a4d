# Five nodes on five hosts, tolerating two failures, for up to a million connections each. For the required host
# settings, see docs/kubernetes.md#a-million-connections.
replicaCount: 5
cluster: {replicas: 5}
resources:
  requests: {cpu: 4, memory: 16Gi}
  limits: {memory: 16Gi}
persistence: {size: 200Gi}
antiAffinity: hard
config:
  mqtt: {maxConnections: 1000000}
  storage: {blockCache: 1GiB}
