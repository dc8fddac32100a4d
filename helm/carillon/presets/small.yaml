# Three nodes for some thousand clients. They fit on one host, too.
replicaCount: 3
resources:
  requests: {cpu: 250m, memory: 512Mi}
  limits: {memory: 512Mi}
persistence: {size: 5Gi}
