{{/* The name of everything; short enough for what Kubernetes adds to it. */}}
{{- define "carillon.fullname" -}}
{{- $full := contains .Chart.Name .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name .Chart.Name) -}}
{{- default $full .Values.fullnameOverride | trunc 45 | trimSuffix "-" -}}
{{- end }}

{{/* A digest wins over the tag; a repository that names its registry over global.imageRegistry. */}}
{{- define "carillon.image" -}}
{{- $image := .Values.image.repository -}}
{{- with (.Values.global).imageRegistry -}}
{{- if not (regexMatch "^(localhost|[^/]*[.:][^/]*)/" $image) -}}
{{- $image = printf "%s/%s" (trimSuffix "/" .) $image -}}
{{- end -}}
{{- end -}}
{{- if .Values.image.digest -}}
{{ $image }}@{{ .Values.image.digest }}
{{- else -}}
{{ $image }}:{{ default .Chart.AppVersion .Values.image.tag }}
{{- end -}}
{{- end }}

{{/* Those of all charts of a release may be names, or objects with a name. */}}
{{- define "carillon.pullSecrets" -}}
{{- $names := .Values.image.pullSecrets -}}
{{- range (.Values.global).imagePullSecrets -}}
{{- $names = append $names (kindIs "map" . | ternary (get (kindIs "map" . | ternary . dict) "name") .) -}}
{{- end -}}
{{- with uniq $names -}}
imagePullSecrets:
{{- range . }}
  - name: {{ . | quote }}
{{- end }}
{{- end -}}
{{- end }}

{{- define "carillon.serviceAccount" -}}
{{ default (include "carillon.fullname" .) .Values.serviceAccount.name }}
{{- end }}

{{/* The Secret with the listeners' certificate; empty without one. */}}
{{- define "carillon.tlsSecret" -}}
{{- $made := .Values.tls.certManager.enabled | ternary (printf "%s-tls" (include "carillon.fullname" .)) "" -}}
{{- default $made .Values.tls.secretName -}}
{{- end }}

{{/* Named by its content, so that each revision of the pods has its own. */}}
{{- define "carillon.configSecret" -}}
{{ include "carillon.fullname" . }}-config-{{ include "carillon.configData" . | sha256sum | trunc 10 }}
{{- end }}

{{/* How many nodes there are to be; those that were added by the autoscaler stay. */}}
{{- define "carillon.replicas" -}}
{{- $replicas := int .Values.replicaCount -}}
{{- if and .Values.autoscaling.enabled .Release.IsUpgrade -}}
{{- $running := include "carillon.live.statefulSet" . | fromJson -}}
{{- $replicas = max $replicas (dig "spec" "replicas" 0 $running | int) -}}
{{- end -}}
{{- $replicas -}}
{{- end }}

{{/* The names of the nodes, which are those of their pods. */}}
{{- define "carillon.nodes" -}}
{{- $names := list -}}
{{- range until (include "carillon.replicas" . | int) -}}
{{- $names = append $names (printf "%s-%d" (include "carillon.fullname" $) .) -}}
{{- end -}}
{{- join ", " $names -}}
{{- end }}
