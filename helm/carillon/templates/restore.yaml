{{- if (.Values.restore).file }}
{{- $name := include "carillon.fullname" . }}
{{- $config := include "carillon.config" . | fromYaml }}
{{- $keep := dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/sync-options" "Prune=false,Delete=false" "argocd.argoproj.io/compare-options" "IgnoreExtraneous" }}
# The first node's volume, which the StatefulSet takes over by its name.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-{{ $name }}-0
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
  annotations: {{- merge $keep (.Values.persistence.annotations | default dict) | toYaml | nindent 4 }}
spec: {{- include "carillon.dataClaim" . | nindent 2 }}
---
# Not an init container: every pod would mount the backups, and a replaced volume would be restored again.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-restore
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
spec:
  backoffLimit: 1
  template:
    metadata: {{- include "carillon.task.unmeshed" (list . "restore") | nindent 6 }}
    spec:
      {{- include "carillon.task.pod" . | nindent 6 }}
      containers:
        - name: restore
          {{- include "carillon.task.container" . | nindent 10 }}
          args: [--restore, {{ printf "/backups/%s" .Values.restore.file | quote }}{{ if .Values.restore.renewSessions }}, --renew-sessions{{ end }}]
          # The settings that determine the restored data.
          env:
            - {name: CARILLON_NODE_NAME, value: {{ $name }}-0}
            - {name: CARILLON_NODE_DATADIR, value: /var/lib/carillon}
            - {name: CARILLON_CLUSTER_SHARDS, value: {{ eq (toString $config.cluster.shards) "auto" | ternary "" $config.cluster.shards | default $config.cluster.initialShards | default "auto" | quote }}}
            - {name: CARILLON_MQTT_QUEUE_QOS0WHILEOFFLINE, value: {{ (($config.mqtt).queue).qos0WhileOffline | default false | quote }}}
            - {name: CARILLON_JAVA_OPTS, value: {{ include "carillon.javaSizes" . | quote }}}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/carillon}
            - {name: backups, mountPath: /backups, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: data-{{ $name }}-0}
        - name: backups
          persistentVolumeClaim: {claimName: {{ quote .Values.restore.claimName }}}
        - {name: tmp, emptyDir: {}}
{{- end }}
