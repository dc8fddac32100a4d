{{- $running := include "carillon.live.statefulSet" . | fromJson | dig "metadata" "annotations" "checksum/config" "" }}
{{- /* Offline, every rendering looks like an installation. */}}
{{- $installs := and .Release.IsInstall (include "carillon.seesCluster" .) }}
{{- if and (ne (toString (.Values.configCheck).enabled) "false") (not $installs) (ne $running (include "carillon.check.inputs" .)) }}
{{- $withFiles := include "carillon.check.seesFiles" . }}
# Fails an upgrade before any pod is replaced. It can't rely on other objects of the release, which come later.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "carillon.fullname" . }}-config-check
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "carillon.task.labels" (list . "config-check") | nindent 4 }}
  annotations:
    # A rejected revision stays in the history, where a rollback may pick it.
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  # Ends a wait for an image that can't be pulled.
  activeDeadlineSeconds: 600
  template:
    metadata: {{- include "carillon.task.unmeshed" (list . "config-check") | nindent 6 }}
    spec:
      {{- include "carillon.task.pod" . | nindent 6 }}
      containers:
        - name: check
          {{- include "carillon.task.container" . | nindent 10 }}
          args: [--config, /etc/carillon/carillon.yaml, {{ if $withFiles }}--check{{ else }}--check-settings{{ end }}]
          env: {{- include "carillon.check.env" . | nindent 12 }}
          {{- with .Values.extraEnvFrom }}
          envFrom: {{- include "carillon.check.optional" . | nindent 12 }}
          {{- end }}
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            {{- /* Memory settings are validated against the limit. */}}
            limits: {{- pick ((.Values.resources).limits | default dict) "cpu" "memory" | toYaml | nindent 14 }}
          volumeMounts:
            - {name: config, mountPath: /etc/carillon, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- with and $withFiles .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: config
          projected:
            defaultMode: 288
            sources: {{- include "carillon.check.optional" (include "carillon.files" . | fromYamlArray) | nindent 14 }}
        - {name: tmp, emptyDir: {}}
        {{- with and $withFiles .Values.extraVolumes }}
        {{- include "carillon.check.optional" . | nindent 8 }}
        {{- end }}
{{- end }}

{{- /* A digest of what the check depends on. While it is unchanged, as in scaling, an upgrade does not wait for the Job. */}}
{{- define "carillon.check.inputs" -}}
{{- $values := list .Values.extraEnvFrom .Values.extraVolumes .Values.extraVolumeMounts .Values.resources | compact -}}
{{- list (include "carillon.image" .) (include "carillon.files" .) (include "carillon.env" .) $values | toJson | sha256sum -}}
{{- end }}

{{- /* True if every file that a node would see must exist before the upgrade, and the hook can mount it. */}}
{{- define "carillon.check.seesFiles" -}}
{{- $sees := and .Chart.IsRoot (include "carillon.seesCluster" .) -}}
{{- /* Other containers may write files, and annotations may inject such containers. */ -}}
{{- if or .Values.initContainers .Values.sidecars .Values.extraContainers .Values.podAnnotations .Values.serviceAccount.annotations -}}
{{- $sees = false -}}
{{- end -}}
{{- if list .Values.config .Values.extraEnv | toJson | contains "/var/lib/carillon" -}}
{{- $sees = false -}}
{{- end -}}
{{- range .Values.extraVolumes -}}
{{- $sees = and $sees (or .secret .configMap) -}}
{{- end -}}
{{- range .Values.extraVolumeMounts -}}
{{- $sees = and $sees (ne .name "data") -}}
{{- end -}}
{{- range $secret, $tls := dict (include "carillon.tlsSecret" .) .Values.tls (include "carillon.nodeTlsSecret" .) .Values.nodeTls -}}
{{- if and $secret (or $tls.certManager.enabled (not $tls.secretName)) -}}
{{- $sees = and $sees (include "carillon.live.secret" (list $ $secret)) -}}
{{- end -}}
{{- end -}}
{{- if $sees -}}
true
{{- end -}}
{{- end }}

{{- /* The first node's environment as it will be after the upgrade. Of the JVM options, which may name files, only the sizes. */}}
{{- define "carillon.check.env" -}}
{{- $fixed := dict
    "CARILLON_NODE_NAME" (printf "%s-0" (include "carillon.fullname" .))
    "CARILLON_CLUSTER_SIZE" (include "carillon.replicas" .)
    "CARILLON_CLUSTER_FOUNDERS" (include "carillon.nodes" .)
    "CARILLON_CLUSTER_ZONE" "any"
    "CARILLON_JAVA_OPTS" (include "carillon.javaSizes" .) -}}
{{- $env := list -}}
{{- range include "carillon.env" . | fromYamlArray -}}
{{- range pick (.valueFrom | default dict) "secretKeyRef" "configMapKeyRef" -}}
{{- $_ := set . "optional" true -}}
{{- end -}}
{{- $env = append $env (hasKey $fixed .name | ternary (dict "name" .name "value" (get $fixed .name)) .) -}}
{{- end -}}
{{- toYaml $env -}}
{{- end }}

{{- /* Volumes or other references, made optional: a missing Secret should be an error in the log, not a pending pod. */}}
{{- define "carillon.check.optional" -}}
{{- $references := deepCopy . -}}
{{- range $references -}}
{{- range pick . "secret" "configMap" "secretRef" "configMapRef" -}}
{{- $_ := set . "optional" true -}}
{{- end -}}
{{- end -}}
{{- toYaml $references -}}
{{- end }}
