{{- if not .Values.serviceAccount.name }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "carillon.fullname" . }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
{{- end }}
{{- if include "carillon.callsKubernetes" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "carillon.fullname" . }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
rules:
  {{- if include "carillon.decommissionSeconds" . }}
  # A stopping node checks whether it is being scaled away.
  - apiGroups: [apps]
    resources: [statefulsets/scale]
    resourceNames: [{{ include "carillon.fullname" . | quote }}]
    verbs: [get]
  {{- end }}
  {{- if eq .Values.cluster.discovery "kubernetes" }}
  # Nodes discover each other's addresses.
  - apiGroups: [""]
    resources: [endpoints, pods, services]
    verbs: [get, list]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "carillon.fullname" . }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "carillon.fullname" . }}
subjects:
  - kind: ServiceAccount
    name: {{ include "carillon.serviceAccount" . }}
    namespace: {{ .Release.Namespace | quote }}
{{- end }}
