{{- if .Values.nodeTls.certManager.createCa }}
{{- $ca := include "carillon.nodeCa" . }}
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $ca }}-bootstrap
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $ca }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
spec:
  isCA: true
  commonName: nodes of {{ include "carillon.fullname" . }}
  secretName: {{ $ca }}
  issuerRef: {name: {{ $ca }}-bootstrap, kind: Issuer, group: cert-manager.io}
  # 100 years with one key, so that nodes never have to change their CA.
  duration: 876000h0m0s
  privateKey: {algorithm: ECDSA, encoding: PKCS8, rotationPolicy: Never}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $ca }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
spec:
  ca: {secretName: {{ $ca }}}
{{- end }}
