{{- $name := include "carillon.fullname" . -}}
{{- $service := printf "%s.%s.svc" $name .Release.Namespace -}}
{{- if .Values.tls.certManager.enabled }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-tls
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
spec:
  secretName: {{ include "carillon.tlsSecret" . }}
  issuerRef: {{- toYaml .Values.tls.certManager.issuerRef | nindent 4 }}
  privateKey: {algorithm: ECDSA, encoding: PKCS8, rotationPolicy: Always}
  usages: [digital signature, server auth]
  {{- with include "carillon.tlsOrganization" . }}
  subject:
    organizations: [{{ . | quote }}]
  {{- end }}
  dnsNames: {{- default (list $service (printf "%s.%s" $service .Values.cluster.domain)) .Values.tls.certManager.dnsNames | toYaml | nindent 4 }}
{{- end }}
{{- if .Values.nodeTls.certManager.enabled }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-node-tls
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
spec:
  secretName: {{ include "carillon.nodeTlsSecret" . }}
  {{- if include "carillon.usesNodeCa" . }}
  issuerRef: {name: {{ include "carillon.nodeCa" . }}, kind: Issuer, group: cert-manager.io}
  commonName: {{ $name }}
  {{- else }}
  issuerRef: {{- toYaml .Values.nodeTls.certManager.issuerRef | nindent 4 }}
  # Every 15 of its 90 days. ca.crt changes only then, and a CA that cert-manager has renewed expires 30 days later.
  renewBefore: 1800h0m0s
  {{- end }}
  privateKey: {algorithm: ECDSA, encoding: PKCS8, rotationPolicy: Always}
  # Nodes dial each other: each is server and client.
  usages: [digital signature, server auth, client auth]
  dnsNames: ["*.{{ $name }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.cluster.domain }}"]
{{- end }}
{{- $generated := include "carillon.generatedSecret" . }}
{{- /* After a change of source, it stays until no pod mounts it. */}}
{{- if append (include "carillon.live.sources" (list . "nodes/tls.crt") | fromJsonArray) (include "carillon.nodeTlsSecret" .) | has $generated }}
---
# Made once: an upgrade finds it and keeps it. Nobody has the authority's key, so no other node can be signed.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $generated }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "carillon.labels" $ | nindent 4 }}
type: kubernetes.io/tls
data:
  {{- with include "carillon.live.secret" (list . $generated) }}
  {{- . | nindent 2 }}
  {{- else }}
  {{- $days := 36500 }}
  {{- $authority := genCAWithKey (printf "nodes of %s" $name) $days (genPrivateKey "ecdsa") }}
  {{- $node := genSignedCertWithKey $name nil (list (printf "*.%s-nodes.%s.svc" $name $.Release.Namespace)) $days $authority (genPrivateKey "ecdsa") }}
  ca.crt: {{ $authority.Cert | b64enc }}
  tls.crt: {{ $node.Cert | b64enc }}
  tls.key: {{ include "carillon.pkcs8" $node.Key | b64enc }}
  {{- end }}
{{- end }}
{{- /*
A SelfSigned issuer copies the subject to the issuer name, which must not be empty. Other existing certificates stay
without the default subject: adding it would reissue them, and their issuer's policy may reject it.
*/}}
{{- define "carillon.tlsOrganization" -}}
{{- $organization := dig "organization" "carillon" .Values.tls.certManager -}}
{{- with include "carillon.live.certificate" (list . "tls") | fromJson -}}
{{- $secret := include "carillon.live.secret" (list $ .secretName) | fromYaml -}}
{{- $selfSigned := and $secret (eq (get $secret "tls.crt") (get $secret "ca.crt")) -}}
{{- if and (eq $organization "carillon") (not .subject) (not $selfSigned) (eq .issuerRef.name $.Values.tls.certManager.issuerRef.name) -}}
{{- $organization = "" -}}
{{- end -}}
{{- end -}}
{{- $organization -}}
{{- end }}
{{- /* A key of the curve P-256 as Java reads it (RFC 5958): what says so stands before the key as Helm makes it. */}}
{{- define "carillon.pkcs8" -}}
{{- $key := regexReplaceAll "-----[A-Z ]+-----|\\s" . "" | b64dec -}}
-----BEGIN PRIVATE KEY-----
{{ printf "%s%s" (b64dec "MIGTAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBHk=") $key | b64enc }}
-----END PRIVATE KEY-----
{{ end }}
