# Three nodes on three hosts, for 100,000 connections each, with capacity to absorb the clients of a failed node.
replicaCount: 3
resources:
  requests: {cpu: 2, memory: 4Gi}
  limits: {memory: 4Gi}
persistence: {size: 50Gi}
antiAffinity: hard
config:
  mqtt: {maxConnections: 200000}
