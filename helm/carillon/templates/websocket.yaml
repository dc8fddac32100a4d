{{- /* Ways to the listener ws through a proxy for HTTP, which ends TLS. */ -}}
{{- $ws := include "carillon.webSocket" . | fromYaml -}}
{{- $service := include "carillon.internalService" . -}}
{{- with .Values.ingress }}
{{- if .enabled }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "carillon.fullname" $ }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "carillon.labels" $ | nindent 4 }}
  {{- with .annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  {{- if .tlsSecretName }}
  tls:
    - secretName: {{ .tlsSecretName | quote }}
      {{- with .hosts }}
      hosts: {{- toYaml . | nindent 8 }}
      {{- end }}
  {{- end }}
  rules:
    {{- range .hosts | default (list "") }}
    - http:
        paths:
          - path: {{ $ws.path | quote }}
            pathType: Prefix
            backend:
              service:
                name: {{ $service }}
                port: {number: {{ $ws.port }}}
      {{- with . }}
      host: {{ . | quote }}
      {{- end }}
    {{- end }}
{{- end }}
{{- end }}
{{- with .Values.httpRoute }}
{{- if .enabled }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ include "carillon.fullname" $ }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "carillon.labels" $ | nindent 4 }}
  {{- with .annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  parentRefs: {{- toYaml .parentRefs | nindent 4 }}
  {{- with .hostnames }}
  hostnames: {{- toYaml . | nindent 4 }}
  {{- end }}
  rules:
    - matches:
        - path: {type: PathPrefix, value: {{ $ws.path | quote }}}
      backendRefs:
        - {name: {{ $service }}, port: {{ $ws.port }}}
{{- end }}
{{- end }}
