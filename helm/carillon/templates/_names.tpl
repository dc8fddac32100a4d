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

{{/* The secrets of certificates; empty without any. */}}
{{- define "carillon.tlsSecret" -}}
{{- $made := .Values.tls.certManager.enabled | ternary (printf "%s-tls" (include "carillon.fullname" .)) "" -}}
{{- default $made .Values.tls.secretName -}}
{{- end }}

{{- define "carillon.nodeTlsSecret" -}}
{{- $made := .Values.nodeTls.certManager.enabled | ternary (printf "%s-node-tls" (include "carillon.fullname" .)) (include "carillon.generatedNodeTls" .) -}}
{{- default $made .Values.nodeTls.secretName -}}
{{- end }}

{{/*
The secret with a certificate that the chart makes for the nodes; empty if they have another one, or none.
Nodes with and without certificates don't understand each other, so a release that runs without goes on without.
A mere rendering, as Argo CD makes it each time, would not find the secret of the last one, and makes none.
*/}}
{{- define "carillon.generatedNodeTls" -}}
{{- $name := printf "%s-node-tls-generated" (include "carillon.fullname" .) -}}
{{- $generate := get .Values.nodeTls "generate" | default "new" -}}
{{- $other := or .Values.nodeTls.secretName .Values.nodeTls.certManager.enabled (dig "cluster" "tls" "" .Values.config) -}}
{{- if not (or $other (eq $generate "never")) -}}
{{- $new := and .Release.IsInstall (include "carillon.seesCluster" .) -}}
{{- if or $new (eq $generate "always") (include "carillon.nodeTlsMade" .) -}}
{{ $name }}
{{- end -}}
{{- end -}}
{{- end }}

{{/* The data of the secret that the chart has made before; empty if there is none, or nobody can tell. */}}
{{- define "carillon.nodeTlsMade" -}}
{{- if include "carillon.seesCluster" . -}}
{{- with lookup "v1" "Secret" .Release.Namespace (printf "%s-node-tls-generated" (include "carillon.fullname" .)) -}}
{{- toYaml .data -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* Helm takes a cluster that it does not ask to have all versions that there ever were. */}}
{{- define "carillon.seesCluster" -}}
{{- if not (.Capabilities.APIVersions.Has "apps/v1beta1") -}}
true
{{- end -}}
{{- end }}

{{/* How many nodes there are to be; those that were added by the autoscaler stay. */}}
{{- define "carillon.replicas" -}}
{{- $replicas := int .Values.replicaCount -}}
{{- if and .Values.autoscaling.enabled .Release.IsUpgrade -}}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "carillon.fullname" .) -}}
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
