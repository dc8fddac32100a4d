{{/* Values that are set and change nothing, with the reason, a line each. */}}
{{- define "carillon.unused" -}}
{{- with .Values.tls }}
{{- if and (or .secretName .certManager.enabled (ne .clientAuth "none")) (not (include "carillon.usesTls" $)) }}
- tls: no listener uses it; enable listeners.mqtts, wss or mqttsns
{{- end }}
{{- if and .clientCaSecretName (eq .clientAuth "none") }}
- tls.clientCaSecretName: client certificates are not requested; set tls.clientAuth
{{- end }}
{{- end }}
{{- with .Values.networkPolicy }}
{{- if and (not .enabled) (or .clientsFrom .metricsFrom .adminFrom) }}
- networkPolicy: it is not enabled
{{- else if and .adminFrom (not (include "carillon.adminPorts" $)) }}
- networkPolicy.adminFrom: only the pod itself reaches the admin API; set config.admin.bind or config.admin.http.bind
{{- end }}
{{- end }}
{{- if and (.Values.backup).claimName (not .Values.backup.enabled) }}
- backup: it is not enabled
{{- end }}
{{- if and .Values.serviceAccount.name .Values.serviceAccount.annotations }}
- serviceAccount.annotations: {{ .Values.serviceAccount.name }} is not created by this chart
{{- end }}
{{- if and (not (include "carillon.service.external" .)) (ne .Values.service.externalTrafficPolicy "Cluster") }}
- service.externalTrafficPolicy: service.type is ClusterIP
{{- end }}
{{- if and .Values.service.loadBalancerIP (ne .Values.service.type "LoadBalancer") }}
- service.loadBalancerIP: service.type is {{ .Values.service.type }}
{{- end }}
{{- $published := list }}
{{- range include "carillon.ports" . | fromYamlArray }}
{{- if not .internal }}{{ $published = append $published .listener }}{{ end }}
{{- end }}
{{- range $name, $_ := .Values.service.nodePorts }}
{{- if eq $.Values.service.type "ClusterIP" }}
- service.nodePorts.{{ $name }}: service.type is ClusterIP
{{- else if not (has $name $published) }}
- service.nodePorts.{{ $name }}: that listener is not enabled, or for clients inside the cluster only
{{- end }}
{{- end }}
{{- if and .Values.persistence.storageClassName (not (include "carillon.persistent" .)) }}
- persistence.storageClassName: persistence.enabled is false
{{- end }}
{{- range $key, $_ := pick (.Values.config.cluster | default dict) "founders" "initialMembers" }}
- config.cluster.{{ $key }}: the initial members are the first replicaCount pods
{{- end }}
{{- if or (.Values.global).storageClass (.Values.global).defaultStorageClass }}
{{- if not .Values.persistence.storageClassName }}
- global.storageClass: an upgrade cannot change the class of existing volumes; set persistence.storageClassName
{{- end }}
{{- end }}
{{- end }}
