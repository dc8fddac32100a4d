# Three nodes for a few thousand clients. They also fit on one host.
replicaCount: 3
resources:
  requests: {cpu: 250m, memory: 512Mi}
  limits: {memory: 512Mi}
persistence: {size: 5Gi}
