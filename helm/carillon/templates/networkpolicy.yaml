{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "carillon.fullname" . }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "carillon.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    # Nodes find each other in plain text, and whoever gets there could pass for one.
    - from:
        - podSelector:
            matchLabels: {{- include "carillon.selector" . | nindent 14 }}
      ports:
        - port: members
        - port: messages
    - ports:
        {{- range include "carillon.ports" . | fromYamlArray }}
        - {port: {{ .name }}, protocol: {{ .protocol }}}
        {{- end }}
        {{- /* The node's own ports keep their rules, by whichever service they are reached. */}}
        {{- range include "carillon.extraPorts" . | fromYamlArray }}
        {{- if not .own }}
        - {port: {{ toJson .targetPort }}, protocol: {{ .protocol }}}
        {{- end }}
        {{- end }}
      {{- with .Values.networkPolicy.clientsFrom }}
      from:
        {{- toYaml . | nindent 8 }}
        {{- include "carillon.testPod" $ | nindent 8 }}
      {{- end }}
    - ports:
        - port: http
      {{- with .Values.networkPolicy.metricsFrom }}
      from:
        {{- toYaml . | nindent 8 }}
        {{- include "carillon.testPod" $ | nindent 8 }}
      {{- end }}
    {{- with include "carillon.adminPorts" . | fromYaml }}
    - ports:
        {{- range $name, $_ := . }}
        - port: {{ $name }}
        {{- end }}
      {{- with $.Values.networkPolicy.adminFrom }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
{{- end }}
{{- define "carillon.testPod" -}}
# helm test
- podSelector:
    matchLabels:
      app.kubernetes.io/name: {{ .Chart.Name }}-test
      app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}
