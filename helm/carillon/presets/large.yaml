# Five nodes on five hosts that bear the loss of two, for up to a million connections on each. The hosts need
# what README.md says under "A million connections".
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
