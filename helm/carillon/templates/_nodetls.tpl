{{- define "carillon.generatedSecret" -}}
{{ include "carillon.fullname" . }}-node-tls-generated
{{- end }}

{{/* The Issuer, Certificate and Secret of nodeTls.certManager.createCa. */}}
{{- define "carillon.nodeCa" -}}
{{ include "carillon.fullname" . }}-node-ca
{{- end }}

{{/* True if that CA signs the nodes' certificate. It can exist earlier, so that nodes can be made to trust it first. */}}
{{- define "carillon.usesNodeCa" -}}
{{- with .Values.nodeTls.certManager -}}
{{- if and .enabled .createCa (has (.issuerRef.name | default "") (list "" (include "carillon.nodeCa" $))) -}}
true
{{- end -}}
{{- end -}}
{{- end }}

{{/* The Secret with the nodes' certificate and key; empty without one. */}}
{{- define "carillon.nodeTlsSecret" -}}
{{- if .Values.nodeTls.secretName -}}
{{ .Values.nodeTls.secretName }}
{{- else if .Values.nodeTls.certManager.enabled -}}
{{ include "carillon.fullname" . }}-node-tls
{{- else if include "carillon.generatesNodeTls" . -}}
{{ include "carillon.generatedSecret" . }}
{{- end -}}
{{- end }}

{{/* The Secret with the CAs that nodes trust. */}}
{{- define "carillon.nodeCaSecret" -}}
{{- .Values.nodeTls.caSecretName | default (include "carillon.nodeTlsSecret" .) -}}
{{- end }}

{{/*
True if nodes without another certificate get a generated one. A release that has TLS keeps it, and one without stays
without, because a change takes two rollouts. An offline rendering would generate a new CA each time.
*/}}
{{- define "carillon.generatesNodeTls" -}}
{{- $generate := .Values.nodeTls.generate | default "new" -}}
{{- if not (or (eq $generate "never") (omit (dig "cluster" "tls" dict .Values.config | default dict) "allowPlaintext")) -}}
{{- if or
    (eq $generate "always")
    (and .Release.IsInstall (include "carillon.seesCluster" .))
    (include "carillon.live.secret" (list . (include "carillon.generatedSecret" .)))
    (include "carillon.live.sources" (list . "nodes/tls.crt") | fromJsonArray) -}}
true
{{- end -}}
{{- end -}}
{{- end }}

{{/* Nodes refuse to start without TLS unless plaintext is allowed. This reports it before any pod is replaced. */}}
{{- define "carillon.checks.nodeTls" -}}
{{- $tls := (include "carillon.config" . | fromYaml).cluster.tls | default dict -}}
{{- /* helm diff and --dry-run can't look up the generated Secret, or anything else. */ -}}
{{- $blind := and .Release.IsUpgrade (include "carillon.seesCluster" .) (not (include "carillon.live.podSpec" . | fromJson)) -}}
{{- if not (or $blind $tls.certificate (eq (toString $tls.allowPlaintext | lower) "true") (toJson .Values.extraEnv | contains "CARILLON_CLUSTER_TLS_")) -}}
{{- $cause := include "carillon.seesCluster" . | empty | ternary " An offline rendering generates none." "" -}}
{{- fail (printf "the nodes have no certificate, so any pod that reaches them could join and read all data.%s For a new cluster, set nodeTls.secretName, or nodeTls.certManager.enabled and createCa. For one that already runs without TLS, set config.cluster.tls.allowPlaintext=true. See docs/kubernetes.md#encryption-between-nodes" $cause) -}}
{{- end -}}
{{- end }}

{{/* A rollout stalls unless the new pods and each existing one trust each other. */}}
{{- define "carillon.checks.nodeTrust" -}}
{{- $generated := include "carillon.generatedSecret" . -}}
{{- $secret := include "carillon.nodeTlsSecret" . -}}
{{- $ca := include "carillon.nodeCaSecret" . -}}
{{- range $pod, $files := include "carillon.live.files" . | fromJson -}}
{{- $oldSecret := get $files "nodes/tls.crt" -}}
{{- $oldCa := get $files "nodes/ca.crt" -}}
{{- if and (eq $oldSecret $generated) (not (include "carillon.live.secret" (list $ $generated))) -}}
{{- fail (printf "the Secret %s was deleted, but %s uses its certificate. Restore it first: see docs/kubernetes-operations.md#restoring-the-generated-secret" $generated $pod) -}}
{{- end -}}
{{- if and $secret $oldSecret (or (ne $secret $oldSecret) (ne $ca $oldCa)) -}}
{{- /* A certificate that is not issued yet can only be trusted through a bundle. */ -}}
{{- $unknown := and (not (include "carillon.live.secret" (list $ $secret))) (or (eq $secret $generated) (eq $oldCa $oldSecret)) -}}
{{- if or $unknown (include "carillon.distrusts" (list $ $oldCa $secret)) (include "carillon.distrusts" (list $ $ca $oldSecret)) -}}
{{- fail (printf "nodeTls: %s (certificate from %s, CAs from %s) and new pods (certificate from %s, CAs from %s) would not trust each other. Keep the previous nodeTls values, or roll out both CAs in nodeTls.caSecretName first: see docs/kubernetes-operations.md#rotating-the-ca" $pod $oldSecret $oldCa $secret $ca) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* The chart's CA must not replace another one within the Secret that running nodes trust. */}}
{{- define "carillon.checks.nodeIssuer" -}}
{{- if include "carillon.usesNodeCa" . -}}
{{- with include "carillon.live.certificate" (list . "node-tls") | fromJson -}}
{{- $trusted := include "carillon.live.sources" (list $ "nodes/ca.crt") | fromJsonArray -}}
{{- if and (ne .issuerRef.name (include "carillon.nodeCa" $)) (eq .secretName (include "carillon.nodeTlsSecret" $)) (has .secretName $trusted) -}}
{{- fail (printf "nodeTls.certManager: a new issuer would replace the CA in the Secret %s and isolate each node in turn. Keep issuerRef.name %s until both CAs are rolled out in nodeTls.caSecretName: see docs/kubernetes-operations.md#rotating-the-ca" .secretName .issuerRef.name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* True if two Secrets both have a ca.crt, and no CA in common: (list $ NAME NAME). */}}
{{- define "carillon.distrusts" -}}
{{- $bundles := list -}}
{{- range rest . -}}
{{- $pem := get (include "carillon.live.secret" (list (first $) .) | fromYaml) "ca.crt" | b64dec | nospace -}}
{{- $bundles = append $bundles (regexFindAll "BEGINCERTIFICATE-----[^-]+" $pem -1 | uniq) -}}
{{- end -}}
{{- $all := concat (first $bundles) (last $bundles) -}}
{{- if and (first $bundles) (last $bundles) (eq (len $all) (len (uniq $all))) -}}
true
{{- end -}}
{{- end }}
