# A throw-away cluster on OpenShift: no fixed user, no volumes, browsers through the router, and helpers in the pod.
fixedUserId: false
commonLabels: {team: devices, cost-center: "4711"}
image:
  repository: registry.example.org/carillon
  digest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
persistence: {enabled: false, size: 2Gi}
podSecurityContext: {supplementalGroups: [5000]}
containerSecurityContext: {runAsNonRoot: true}
ingress:
  enabled: true
  className: openshift-default
  annotations: {haproxy.router.openshift.io/timeout-tunnel: 1h}
  hosts: [mqtt.example.org]
  tlsSecretName: mqtt-certificate
service:
  extraPorts:
    - {name: rest, port: 80, targetPort: 8000}
updateStrategy: {type: OnDelete}
startupProbe: {periodSeconds: 2}
livenessProbe: {timeoutSeconds: 10, failureThreshold: 12}
readinessProbe: {periodSeconds: 2, successThreshold: 2}
extraEnvFrom:
  - secretRef: {name: passwords}
initContainers:
  - {name: schema, image: registry.example.org/migrate}
sidecars:
  - {name: database-proxy, image: registry.example.org/proxy}
extraContainers:
  - name: rest
    image: registry.example.org/rest
    ports: [{containerPort: 8000}]
