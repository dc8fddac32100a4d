{{/* Tasks are the pods that are not nodes: the test, the configuration check, backup and restore. */}}

{{/* Another name keeps them out of the nodes' Services and disruption budget: (list $ TASK). */}}
{{- define "carillon.task.selector" -}}
app.kubernetes.io/name: {{ (first .).Chart.Name }}-{{ last . }}
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
{{- end }}

{{- define "carillon.task.labels" -}}
{{- merge (include "carillon.task.selector" . | fromYaml) (dict "app.kubernetes.io/component" (last .)) ((first .).Values.commonLabels | default dict) | toYaml -}}
{{- end }}

{{/* Pod metadata of a task without network traffic. A mesh's sidecar could keep its Job from completing. */}}
{{- define "carillon.task.unmeshed" -}}
labels: {{- set (include "carillon.task.labels" . | fromYaml) "sidecar.istio.io/inject" "false" | toYaml | nindent 2 }}
annotations:
  linkerd.io/inject: disabled
{{- end }}

{{- define "carillon.task.pod" -}}
restartPolicy: Never
automountServiceAccountToken: false
enableServiceLinks: false
{{- with .Values.serviceAccount.name }}
serviceAccountName: {{ . | quote }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with (.Values.affinity).nodeAffinity }}
affinity:
  nodeAffinity: {{- toYaml . | nindent 4 }}
{{- end }}
{{- with include "carillon.pullSecrets" . }}
{{ . }}
{{- end }}
securityContext: {{- include "carillon.podSecurity" . | nindent 2 }}
{{- end }}

{{- define "carillon.task.container" -}}
image: {{ include "carillon.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext: {{- include "carillon.containerSecurity" . | nindent 2 }}
terminationMessagePolicy: FallbackToLogsOnError
{{- end }}
