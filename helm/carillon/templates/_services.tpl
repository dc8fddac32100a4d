{{- define "carillon.service.metadata" }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}

{{/* True if clients outside the cluster reach the services. */}}
{{- define "carillon.service.external" -}}
{{- if or (ne .Values.service.type "ClusterIP") .Values.service.externalIPs -}}
true
{{- end -}}
{{- end }}

{{/* From where, and to which pods. */}}
{{- define "carillon.service.reach" }}
  {{- with .Values.service }}
  type: {{ .type }}
  {{- if include "carillon.service.external" $ }}
  externalTrafficPolicy: {{ .externalTrafficPolicy }}
  {{- end }}
  {{- with .externalIPs }}
  externalIPs: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- if and .loadBalancerIP (eq .type "LoadBalancer") }}
  loadBalancerIP: {{ .loadBalancerIP | quote }}
  {{- end }}
  {{- with .loadBalancerClass }}
  loadBalancerClass: {{ . | quote }}
  {{- end }}
  {{- with .loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- end }}
  {{- include "carillon.service.families" . }}
  selector: {{- include "carillon.selector" . | nindent 4 }}
{{- end }}

{{- define "carillon.service.families" }}
  {{- with .Values.service.ipFamilies }}
  ipFamilies: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.service.ipFamilyPolicy }}
  ipFamilyPolicy: {{ . }}
  {{- end }}
{{- end }}

{{- define "carillon.service.ports" -}}
{{- range .ports }}
- name: {{ .name | quote }}
  port: {{ .port }}
  protocol: {{ .protocol }}
  targetPort: {{ .targetPort | default .name | toJson }}
  {{- with .appProtocol }}
  appProtocol: {{ . | quote }}
  {{- end }}
  {{- if and .nodePort (ne $.type "ClusterIP") }}
  nodePort: {{ .nodePort }}
  {{- end }}
{{- end }}
{{- end }}
