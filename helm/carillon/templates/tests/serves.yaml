{{- $name := include "carillon.fullname" . -}}
# helm test: all nodes are ready, all shards have quorum, and a message passes through the Service.
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-test
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "carillon.task.labels" (list . "test") | nindent 4 }}
  annotations:
    helm.sh/hook: test
    # Not hook-succeeded: Helm 3 would delete the pod before --logs reads it.
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  {{- include "carillon.task.pod" . | nindent 2 }}
  containers:
    - name: test
      {{- include "carillon.task.container" . | nindent 6 }}
      command:
        - bash
        - -uc
        - |
          status=0
          for node in {{ include "carillon.nodes" . | replace "," "" }}; do
              for check in ready cluster; do
                  echo -n "$node $check: "
                  timeout 20 health /health/$check "$node.{{ $name }}-nodes" 2>&1 || status=1
              done
          done
          {{- if .Values.listeners.mqtt.enabled }}
          hello {{ include "carillon.internalService" . }} {{ .Values.listeners.mqtt.port }} || status=1
          {{- end }}
          exit $status
      resources:
        requests: {cpu: 10m, memory: 16Mi}
        limits: {memory: 64Mi}
