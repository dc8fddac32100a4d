# Three nodes on three hosts, for 100,000 connections on each and room for those of one that is lost.
replicaCount: 3
resources:
  requests: {cpu: 2, memory: 4Gi}
  limits: {memory: 4Gi}
persistence: {size: 50Gi}
antiAffinity: hard
config:
  mqtt: {maxConnections: 200000}
