# Three nodes that also fit on one host. See docs/kubernetes.md#sizing for the capacity.
replicaCount: 3
resources:
  requests: {cpu: 250m, memory: 512Mi}
  limits: {memory: 512Mi}
persistence: {size: 5Gi}
config:
  # Leaves room for the clients of a failed node.
  mqtt: {maxConnections: 10000}
