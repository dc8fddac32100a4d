{{/* What differs from node to node, and what may change without a restart. */}}
{{- define "carillon.env" -}}
- name: CARILLON_NODE_NAME
  valueFrom:
    fieldRef: {fieldPath: metadata.name}
- name: POD_IP
  valueFrom:
    fieldRef: {fieldPath: status.podIP}
# In brackets, which an IPv6 address needs and an IPv4 address may have.
- name: CARILLON_CLUSTER_BIND
  value: "[$(POD_IP)]:5701"
- name: CARILLON_CLUSTER_PEERBIND
  value: "[$(POD_IP)]:7701"
- name: CARILLON_CLUSTER_SIZE
  valueFrom:
    configMapKeyRef: {name: {{ include "carillon.fullname" . }}, key: cluster.size}
- name: CARILLON_CLUSTER_FOUNDERS
  valueFrom:
    configMapKeyRef: {name: {{ include "carillon.fullname" . }}, key: cluster.founders}
{{- with include "carillon.decommissionSeconds" . }}
- name: CARILLON_CLUSTER_KUBERNETES_NAMESPACE
  value: {{ $.Release.Namespace | quote }}
- name: CARILLON_CLUSTER_KUBERNETES_STATEFULSET
  value: {{ include "carillon.fullname" $ | quote }}
- name: CARILLON_CLUSTER_KUBERNETES_DECOMMISSIONTIMEOUT
  value: {{ . }}s
{{- end }}
{{- with (.Values.config.admin).bind }}
- name: CARILLONCTL_ADDRESS
  value: {{ regexReplaceAll "^(0\\.0\\.0\\.0|\\[::\\]):" (toString .) "127.0.0.1:" | quote }}
{{- end }}
{{- with include "carillon.adminCertificate" . }}
- name: CARILLONCTL_SERVER_CERTIFICATE
  value: {{ . | quote }}
{{- end }}
{{- with .Values.cluster.zoneLabel }}
- name: CARILLON_CLUSTER_ZONE
  valueFrom:
    fieldRef: {fieldPath: "metadata.labels['{{ . }}']"}
{{- else }}
# The default of cluster.zone; empty if the pod has no such label.
- name: POD_ZONE
  valueFrom:
    fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}
{{- end }}
{{- if include "carillon.defaultCanary" . }}
- name: CARILLON_CANARY_ENABLED
  value: "true"
{{- end }}
{{- with .Values.javaOptions }}
- name: CARILLON_JAVA_OPTS
  value: {{ . | quote }}
{{- end }}
{{- with .Values.extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/*
True if the chart turns the canary on: for a new release, and for one that has it, unless the values decide. Offline,
every rendering looks like an install.
*/}}
{{- define "carillon.defaultCanary" -}}
{{- $name := "CARILLON_CANARY_ENABLED" -}}
{{- $on := and .Release.IsInstall (include "carillon.seesCluster" .) -}}
{{- range include "carillon.live.podSpec" . | fromJson | dig "containers" list -}}
{{- $on = or $on (has (dict "name" $name "value" "true") (.env | default list)) -}}
{{- end -}}
{{- if and $on (not (hasKey (.Values.config.canary | default dict) "enabled")) (not (toJson .Values.extraEnv | contains $name)) -}}
true
{{- end -}}
{{- end }}

{{/* How long a surplus pod may take to decommission its node; empty if it does not. */}}
{{- define "carillon.decommissionSeconds" -}}
{{- if ne (toString (.Values.decommission).enabled) "false" -}}
{{- (.Values.decommission).timeoutSeconds | default 300 | int -}}
{{- end -}}
{{- end }}

{{/* True if nodes call the Kubernetes API. */}}
{{- define "carillon.callsKubernetes" -}}
{{- if or (include "carillon.decommissionSeconds" .) (eq .Values.cluster.discovery "kubernetes") -}}
true
{{- end -}}
{{- end }}

{{/* The memory limits among javaOptions. */}}
{{- define "carillon.javaSizes" -}}
{{- regexFindAll "-(Xmx|XX:Max(RAM|Heap|Direct))\\S+" (.Values.javaOptions | default "") -1 | join " " -}}
{{- end }}

{{/* What the pod may do; the values win, and null takes a line away. */}}
{{- define "carillon.podSecurity" -}}
{{- $context := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") -}}
{{- if ne (toString .Values.fixedUserId) "false" -}}
{{- $_ := merge $context (dict "runAsUser" 10001 "runAsGroup" 10001 "fsGroup" 10001) -}}
{{- end -}}
{{- with .Values.sysctls -}}
{{- $_ := set $context "sysctls" . -}}
{{- end -}}
{{- include "carillon.withoutNulls" (mergeOverwrite $context (.Values.podSecurityContext | default dict | deepCopy)) -}}
{{- end }}

{{- define "carillon.containerSecurity" -}}
{{- $context := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) -}}
{{- include "carillon.withoutNulls" (mergeOverwrite $context (.Values.containerSecurityContext | default dict | deepCopy)) -}}
{{- end }}

{{- define "carillon.withoutNulls" -}}
{{- $rest := dict -}}
{{- range $name, $value := . -}}
{{- if not (kindIs "invalid" $value) -}}
{{- $_ := set $rest $name $value -}}
{{- end -}}
{{- end -}}
{{- toYaml $rest -}}
{{- end }}

{{/* Sidecars are init containers that go on running: they are there before the node starts, and until it has stopped. */}}
{{- define "carillon.initContainers" -}}
{{- $containers := .Values.initContainers | default list -}}
{{- range .Values.sidecars -}}
{{- $containers = append $containers (set (deepCopy .) "restartPolicy" "Always") -}}
{{- end -}}
{{- with $containers }}{{ toYaml . }}{{ end -}}
{{- end }}

{{/* True if data outlives a pod. Values that are reused from an earlier chart don't say. */}}
{{- define "carillon.persistent" -}}
{{- if ne (toString .Values.persistence.enabled) "false" -}}
true
{{- end -}}
{{- end }}

{{- define "carillon.dataClaim" -}}
accessModes: {{- toYaml .Values.persistence.accessModes | nindent 2 }}
{{- with .Values.persistence.storageClassName }}
storageClassName: {{ . | quote }}
{{- end }}
resources:
  requests:
    storage: {{ .Values.persistence.size }}
{{- end }}

{{/* What is in /etc/carillon. */}}
{{- define "carillon.files" -}}
- secret: {name: {{ include "carillon.configSecret" . }}, optional: true}
- secret: {name: {{ include "carillon.configSecret" . }}-kept, optional: true}
{{- if include "carillon.usesTls" . }}
- secret:
    name: {{ include "carillon.tlsSecret" . | quote }}
    items:
      - {key: tls.crt, path: tls/tls.crt}
      - {key: tls.key, path: tls/tls.key}
{{- if ne .Values.tls.clientAuth "none" }}
- secret:
    name: {{ .Values.tls.clientCaSecretName | quote }}
    items:
      - {key: ca.crt, path: clients/ca.crt}
{{- end }}
{{- end }}
{{- with .Values.access.usersSecretName }}
- secret:
    name: {{ . | quote }}
    items:
      - {key: users, path: access/users}
{{- end }}
{{- with .Values.access.aclSecretName }}
- secret:
    name: {{ . | quote }}
    items:
      - {key: acl.yaml, path: access/acl.yaml}
{{- end }}
{{- with include "carillon.nodeTlsSecret" . }}
- secret:
    name: {{ . | quote }}
    items:
      - {key: tls.crt, path: nodes/tls.crt}
      - {key: tls.key, path: nodes/tls.key}
- secret:
    name: {{ include "carillon.nodeCaSecret" $ | quote }}
    items:
      - {key: ca.crt, path: nodes/ca.crt}
{{- end }}
{{- end }}

{{/* Where pods go. */}}
{{- define "carillon.placement" -}}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- if .Values.affinity }}
affinity: {{- toYaml .Values.affinity | nindent 2 }}
{{- else if eq .Values.antiAffinity "hard" }}
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: {{- include "carillon.selector" . | nindent 12 }}
{{- else if eq .Values.antiAffinity "soft" }}
affinity:
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: {{- include "carillon.selector" . | nindent 14 }}
{{- end }}
{{- if .Values.topologySpreadConstraints }}
topologySpreadConstraints:
  {{- $nodes := dict "matchLabels" (include "carillon.selector" . | fromYaml) }}
  {{- range .Values.topologySpreadConstraints }}
  {{- /* Without a selector Kubernetes would count no pod at all. */}}
  - {{ hasKey . "labelSelector" | ternary . (set (deepCopy .) "labelSelector" $nodes) | toJson }}
  {{- end }}
{{- else if .Values.topologyKey }}
topologySpreadConstraints:
  - topologyKey: {{ .Values.topologyKey | quote }}
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels: {{- include "carillon.selector" . | nindent 8 }}
{{- end }}
{{- end }}
