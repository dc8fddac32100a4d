# What `life --story values` runs the pods with. Each helper leaves a file that tells what it saw.
fixedUserId: false
commonLabels: {team: devices}
podSecurityContext: {supplementalGroups: [5000]}
containerSecurityContext: {capabilities: {drop: [ALL]}}
persistence: {enabled: false}
startupProbe: {periodSeconds: 1}
livenessProbe: {initialDelaySeconds: 5, periodSeconds: 5, failureThreshold: 12}
readinessProbe: {periodSeconds: 1, failureThreshold: 10, successThreshold: 2}
service:
  extraPorts: [{name: health, port: 80, targetPort: 9464}]
extraEnvFrom:
  - secretRef: {name: settings}
extraVolumes:
  - {name: seen, emptyDir: {}}
extraVolumeMounts: &seen
  - {name: seen, mountPath: /seen}
initContainers:
  - name: first
    image: localhost/carillon:new
    command: [bash, -c, "health || echo no node yet >/seen/first"]
    volumeMounts: *seen
sidecars:
  - name: sidecar
    image: localhost/carillon:new
    command: [bash, -c, "until health >/seen/sidecar; do sleep 1; done; exec sleep infinity"]
    volumeMounts: *seen
extraContainers:
  - name: further
    image: localhost/carillon:new
    command: [bash, -c, "until hello >/seen/further; do sleep 1; done; exec sleep infinity"]
    volumeMounts: *seen
