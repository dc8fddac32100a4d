# helm test: all nodes are ready, and a message passes through the service.
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "carillon.fullname" . }}-test
  labels:
    app.kubernetes.io/name: {{ .Chart.Name }}-test
    app.kubernetes.io/instance: {{ .Release.Name | quote }}
    {{- with .Values.commonLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  enableServiceLinks: false
  {{- with .Values.nodeSelector }}
  nodeSelector: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.tolerations }}
  tolerations: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with include "carillon.pullSecrets" . }}
  {{- . | nindent 2 }}
  {{- end }}
  securityContext: {{- include "carillon.podSecurity" . | nindent 4 }}
  containers:
    - name: test
      image: {{ include "carillon.image" . | quote }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      securityContext: {{- include "carillon.containerSecurity" . | nindent 8 }}
      command:
        - bash
        - -euc
        - |
          for node in {{ include "carillon.nodes" . | replace "," "" }}; do
              echo -n "$node: "
              health /health/ready "$node.{{ include "carillon.fullname" . }}-nodes"
          done
          {{- if .Values.listeners.mqtt.enabled }}
          hello {{ include "carillon.internalService" . }} {{ .Values.listeners.mqtt.port }}
          {{- end }}
      resources:
        requests: {cpu: 10m, memory: 16Mi}
        limits: {memory: 64Mi}
