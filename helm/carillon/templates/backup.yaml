{{- if (.Values.backup).enabled }}
{{- $name := include "carillon.fullname" . }}
{{- $backup := .Values.backup }}
{{- $certificate := include "carillon.adminCertificate" . }}
{{- /* The Job pins the admin API's certificate. From the chart's own Secrets it gets that file only, not the key. */}}
{{- $own := dict "/etc/carillon/tls/tls.crt" (include "carillon.tlsSecret" .) "/etc/carillon/nodes/tls.crt" (include "carillon.nodeTlsSecret" .) }}
{{- $volume := dict }}
{{- $mount := dict }}
{{- with get $own $certificate }}
{{- $volume = dict "name" "certificate" "secret" (dict "secretName" . "items" (list (dict "key" "tls.crt" "path" "tls.crt"))) }}
{{- $mount = dict "name" "certificate" "mountPath" (dir $certificate) "readOnly" true }}
{{- end }}
{{- range $candidate := .Values.extraVolumeMounts }}
{{- range $.Values.extraVolumes }}
{{- if and (eq .name $candidate.name) (hasPrefix (printf "%s/" (clean $candidate.mountPath)) (printf "%s/" $certificate)) }}
{{- $volume = set (deepCopy .) "name" "certificate" }}
{{- $mount = set (deepCopy $candidate) "name" "certificate" }}
{{- end }}
{{- end }}
{{- end }}
{{- if and $certificate (not $volume) }}
{{- fail (printf "backup needs config.admin.tls.certificate, but no volume provides %s: mount it with extraVolumes and extraVolumeMounts" $certificate) }}
{{- end }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-backup
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
spec:
  schedule: {{ $backup.schedule | default "0 2 * * *" | quote }}
  timeZone: {{ $backup.timeZone | default "UTC" | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # Retries outlast the two minutes in which nodes may still serve a replaced certificate.
      backoffLimit: 4
      activeDeadlineSeconds: {{ $backup.timeoutSeconds | default 14400 | int }}
      template:
        metadata:
          labels: {{- include "carillon.task.labels" (list . "backup") | nindent 12 }}
        spec:
          {{- include "carillon.task.pod" . | nindent 10 }}
          containers:
            - name: backup
              {{- include "carillon.task.container" . | nindent 14 }}
              command:
                - bash
                - -c
                - |
                  {{- .Files.Get "scripts/backup" | trim | nindent 18 }}
                - backup
              args:
                - /backups/{{ .Release.Namespace }}.{{ $name }}
                - {{ $backup.keep | default 7 | int | quote }}
                - {{ (include "carillon.adminPorts" . | fromYaml).admin | quote }}
                {{- range include "carillon.nodes" . | splitList ", " }}
                - {{ . }}.{{ $name }}-nodes
                {{- end }}
              env:
                - name: CARILLONCTL_TOKEN
                  valueFrom:
                    secretKeyRef: {name: {{ quote $backup.tokenSecretName }}, key: token}
                {{- with $certificate }}
                - {name: CARILLONCTL_SERVER_CERTIFICATE, value: {{ quote . }}}
                {{- end }}
              {{- $resources := dict "requests" (dict "cpu" "100m" "memory" "256Mi") "limits" (dict "memory" "768Mi") }}
              resources: {{- $backup.resources | default $resources | toYaml | nindent 16 }}
              volumeMounts:
                - {name: backups, mountPath: /backups}
                - {name: tmp, mountPath: /tmp}
                {{- with $mount }}
                - {{ toJson . }}
                {{- end }}
          volumes:
            - name: backups
              persistentVolumeClaim: {claimName: {{ quote $backup.claimName }}}
            - {name: tmp, emptyDir: {}}
            {{- with $volume }}
            - {{ toJson . }}
            {{- end }}
{{- end }}
