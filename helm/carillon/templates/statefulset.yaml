{{- $name := include "carillon.fullname" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
spec:
  replicas: {{ include "carillon.replicas" . }}
  serviceName: {{ $name }}-nodes
  # All at once: none is ready before a majority is there, and all of them found the cluster.
  podManagementPolicy: Parallel
  # An update goes on to the next node when the last one is ready, which is when its copies are in sync.
  minReadySeconds: {{ .Values.minReadySeconds }}
  {{- with .Values.updateStrategy }}
  updateStrategy:
    {{- toYaml . | nindent 4 }}
    {{- if eq (toString .type) "OnDelete" }}
    # Takes away what Kubernetes has filled in for a rolling update, which it would refuse now.
    rollingUpdate: null
    {{- end }}
  {{- end }}
  {{- if include "carillon.persistent" . }}
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: {{ .Values.persistence.whenDeleted }}
    whenScaled: {{ .Values.persistence.whenScaled }}
  {{- end }}
  selector:
    matchLabels: {{- include "carillon.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "carillon.podLabels" . | nindent 8 }}
      annotations:
        # Nodes read their configuration when they start.
        checksum/config: {{ include "carillon.config" . | sha256sum }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "carillon.serviceAccount" . }}
      automountServiceAccountToken: {{ eq .Values.cluster.discovery "kubernetes" }}
      enableServiceLinks: false
      {{- with include "carillon.pullSecrets" . }}
      {{- . | nindent 6 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . | quote }}
      {{- end }}
      # Longer than the node takes to stop, or its clients and shards would be dropped.
      terminationGracePeriodSeconds: {{ add .Values.preStopSeconds .Values.shutdownTimeoutSeconds 5 }}
      securityContext: {{- include "carillon.podSecurity" . | nindent 8 }}
      {{- include "carillon.placement" . | trim | nindent 6 }}
      {{- with include "carillon.initContainers" . }}
      initContainers: {{- . | nindent 8 }}
      {{- end }}
      containers:
        - name: carillon
          image: {{ include "carillon.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          securityContext: {{- include "carillon.containerSecurity" . | nindent 12 }}
          env: {{- include "carillon.env" . | nindent 12 }}
          {{- with .Values.extraEnvFrom }}
          envFrom: {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            {{- range include "carillon.ports" . | fromYamlArray }}
            - name: {{ .name }}
              containerPort: {{ .containerPort }}
              protocol: {{ .protocol }}
            {{- end }}
            {{- range $name, $port := include "carillon.adminPorts" . | fromYaml }}
            - name: {{ $name }}
              containerPort: {{ $port }}
            {{- end }}
            - name: http
              containerPort: 9464
            - name: members
              containerPort: 5701
            - name: messages
              containerPort: 7701
          {{- include "carillon.probes" . | nindent 10 }}
          {{- if .Values.preStopSeconds }}
          lifecycle:
            preStop:
              sleep:
                seconds: {{ .Values.preStopSeconds }}
          {{- end }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/carillon
            - name: config
              mountPath: /etc/carillon
              readOnly: true
            - name: tmp
              mountPath: /tmp
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
        {{- with .Values.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        - name: config
          projected:
            defaultMode: 288 # 0440: keys are for the node's user, who is in the group, and nobody else
            sources: {{- include "carillon.files" . | nindent 14 }}
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
        {{- if not (include "carillon.persistent" .) }}
        - name: data
          emptyDir:
            sizeLimit: {{ .Values.persistence.size }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  {{- if include "carillon.persistent" . }}
  volumeClaimTemplates:
    - metadata:
        name: data
        # Without commonLabels: no upgrade may change this template.
        labels: {{- include "carillon.selector" . | nindent 10 }}
        {{- with .Values.persistence.annotations }}
        annotations: {{- toYaml . | nindent 10 }}
        {{- end }}
      spec:
        accessModes: {{- toYaml .Values.persistence.accessModes | nindent 10 }}
        {{- with .Values.persistence.storageClassName }}
        storageClassName: {{ . | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
  {{- end }}
