{{/* What never changes, so that selectors may use it. */}}
{{- define "carillon.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "carillon.labels" -}}
{{- include "carillon.labelsWith" (list . dict) -}}
{{- end }}

{{/* Those of all objects, and some of one's own, which win: (list $ LABELS). */}}
{{- define "carillon.labelsWith" -}}
{{- $root := first . -}}
{{- $chart := dict
    "app.kubernetes.io/version" $root.Chart.AppVersion
    "app.kubernetes.io/managed-by" $root.Release.Service
    "helm.sh/chart" (printf "%s-%s" $root.Chart.Name $root.Chart.Version) -}}
{{- mergeOverwrite $chart (include "carillon.selector" $root | fromYaml) ($root.Values.commonLabels | default dict) (last . | default dict) | toYaml -}}
{{- end }}

{{/* Without versions: another chart alone restarts no node. */}}
{{- define "carillon.podLabels" -}}
{{- mergeOverwrite dict (.Values.commonLabels | default dict) (.Values.podLabels | default dict) (include "carillon.selector" . | fromYaml) | toYaml -}}
{{- end }}
