{{/* Mistakes that need more than one value to be seen. */}}
{{- define "carillon.checks" -}}
{{- $replicas := int .Values.replicaCount -}}
{{- if gt (int .Values.cluster.replicas) $replicas -}}
{{- fail (printf "cluster.replicas: %d replicas need as many nodes, but replicaCount is %d" (int .Values.cluster.replicas) $replicas) -}}
{{- end -}}
{{- if and (include "carillon.usesTls" .) (not (include "carillon.tlsSecret" .)) -}}
{{- fail "listeners.mqtts, listeners.wss and listeners.mqttsns need a certificate: set tls.secretName, or tls.certManager.enabled" -}}
{{- end -}}
{{- if not (include "carillon.ports" . | fromYamlArray) -}}
{{- fail "no listener can be reached: enable one of listeners, or give config.listeners one with bind: 0.0.0.0:PORT" -}}
{{- end -}}
{{- if and (ne .Values.tls.clientAuth "none") (not .Values.tls.clientCaSecretName) -}}
{{- fail "tls.clientAuth needs tls.clientCaSecretName: a Secret whose ca.crt verifies client certificates" -}}
{{- end -}}
{{- range $what, $tls := dict "tls" .Values.tls "nodeTls" .Values.nodeTls -}}
{{- if and $tls.certManager.enabled (not $tls.certManager.issuerRef.name) -}}
{{- fail (printf "%s.certManager needs issuerRef.name, the cert-manager issuer" $what) -}}
{{- end -}}
{{- end -}}
{{- range $key, $instead := dict "node.name" "pods are named by Kubernetes" "node.dataDir" "the volume is mounted there" "node.shutdownTimeout" "set shutdownTimeoutSeconds, which Kubernetes has to know, too" "cluster.size" "set replicaCount" "cluster.bind" "it is the pod's address" "cluster.peerBind" "it is the pod's address" "http.bind" "probes use it" "http.enabled" "probes need it" -}}
{{- $path := splitList "." $key -}}
{{- if hasKey (get $.Values.config (first $path) | default dict) (last $path) -}}
{{- fail (printf "config.%s is managed by the chart: %s" $key $instead) -}}
{{- end -}}
{{- end -}}
{{- if and .Values.autoscaling.enabled (lt (int .Values.autoscaling.maxReplicas) $replicas) -}}
{{- fail (printf "autoscaling.maxReplicas is less than replicaCount, %d" $replicas) -}}
{{- end -}}
{{- range $label := list "app.kubernetes.io/name" "app.kubernetes.io/instance" "app.kubernetes.io/managed-by" -}}
{{- if hasKey ($.Values.commonLabels | default dict) $label -}}
{{- fail (printf "commonLabels can't have %s, which the chart uses in selectors: choose another label" $label) -}}
{{- end -}}
{{- end -}}
{{- include "carillon.checks.ports" . -}}
{{- include "carillon.checks.webSocket" . -}}
{{- include "carillon.checks.updateStrategy" . -}}
{{- if .Release.IsUpgrade -}}
{{- include "carillon.checks.sameVolumes" . -}}
{{- end -}}
{{- if and .Release.IsUpgrade (not .Values.autoscaling.enabled) -}}
{{- include "carillon.checks.fewerNodes" . -}}
{{- end -}}
{{- end }}

{{- define "carillon.checks.ports" -}}
{{- $listeners := list -}}
{{- $taken := dict -}}
{{- range include "carillon.ports" . | fromYamlArray -}}
{{- $listeners = append $listeners .listener -}}
{{- if not .internal -}}
{{- $_ := set $taken (printf "the name %s" .name) .listener -}}
{{- $_ := set $taken (printf "%s port %d" .protocol (int .port)) .listener -}}
{{- end -}}
{{- end -}}
{{- range $name, $_ := .Values.service.nodePorts -}}
{{- if not (or (has $name $listeners) (hasKey $.Values.listeners $name)) -}}
{{- fail (printf "service.nodePorts.%s: no such listener is exposed; use one of %s" $name (join ", " $listeners)) -}}
{{- end -}}
{{- end -}}
{{- range $port := include "carillon.extraPorts" . | fromYamlArray -}}
{{- if has .own (list "members" "messages") -}}
{{- fail (printf "service.extraPorts: %s exposes the cluster port %s, where an attacker could impersonate a node; choose another targetPort" .name .own) -}}
{{- end -}}
{{- range list (printf "the name %s" .name) (printf "%s port %d" .protocol (int .port)) -}}
{{- if hasKey $taken . -}}
{{- fail (printf "service.extraPorts: %s is taken by %s; give %s another one" . (get $taken .) $port.name) -}}
{{- end -}}
{{- $_ := set $taken . $port.name -}}
{{- end -}}
{{- end -}}
{{- range $name, $port := include "carillon.adminPorts" . | fromYaml -}}
{{- if not $port -}}
{{- fail (printf "config.admin.%sbind has port 0, but a Service needs a fixed port: specify one" (eq $name "console" | ternary "http." "")) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{- define "carillon.checks.webSocket" -}}
{{- range $name := list "ingress" "httpRoute" -}}
{{- if and (get $.Values $name | default dict).enabled (not (include "carillon.webSocket" $)) -}}
{{- fail (printf "%s routes to the listener ws, which is disabled: set listeners.ws.enabled" $name) -}}
{{- end -}}
{{- end -}}
{{- if and (.Values.httpRoute).enabled (not .Values.httpRoute.parentRefs) -}}
{{- fail "httpRoute needs parentRefs, the gateways that serve it, such as [{name: public}]" -}}
{{- end -}}
{{- end }}

{{- define "carillon.checks.updateStrategy" -}}
{{- with .Values.updateStrategy -}}
{{- if and (eq (toString .type) "OnDelete") .rollingUpdate -}}
{{- fail "updateStrategy.rollingUpdate conflicts with the type OnDelete: remove one of them" -}}
{{- end -}}
{{- $copies := int $.Values.cluster.replicas -}}
{{- $most := max 1 (div (sub $copies 1) 2) -}}
{{- if gt (int (.rollingUpdate).maxUnavailable) $most -}}
{{- fail (printf "updateStrategy.rollingUpdate.maxUnavailable would break the quorum of %d replicas (cluster.replicas): set %d at most" $copies $most) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* Kubernetes refuses that, too, but does not say which value it was. */}}
{{- define "carillon.checks.sameVolumes" -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "carillon.fullname" .) -}}
{{- $persistent := not (empty .spec.volumeClaimTemplates) -}}
{{- if ne $persistent (not (empty (include "carillon.persistent" $))) -}}
{{- fail (printf "persistence.enabled is %t for the running nodes and cannot be changed in an upgrade: keep it, or install another release" $persistent) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/*
Fewer nodes than there are: those that would go must have given up their data, which is when they are not
ready any more. A mere rendering does not see the cluster, and finds nothing wrong.
*/}}
{{- define "carillon.checks.fewerNodes" -}}
{{- $name := include "carillon.fullname" . -}}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- if $running -}}
{{- range untilStep (int .Values.replicaCount) (int $running.spec.replicas) 1 -}}
{{- $pod := lookup "v1" "Pod" $.Release.Namespace (printf "%s-%d" $name .) -}}
{{- range (dig "status" "conditions" list $pod) -}}
{{- if and (eq .type "Ready") (eq .status "True") -}}
{{- fail (printf "replicaCount %d would stop %s, which still holds replicas. Decommission it first, and wait until it is not ready: kubectl exec -n %s %s -- touch /var/lib/carillon/leave" (int $.Values.replicaCount) $pod.metadata.name $.Release.Namespace $pod.metadata.name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}
