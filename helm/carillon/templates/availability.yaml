{{- if .Values.podDisruptionBudget.enabled }}
# Hosts are emptied one node at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "carillon.fullname" . }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "carillon.selector" . | nindent 6 }}
{{- end }}
{{- if .Values.autoscaling.enabled }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ include "carillon.fullname" . }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "carillon.labels" . | nindent 4 }}
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: StatefulSet
    name: {{ include "carillon.fullname" . }}
  minReplicas: {{ .Values.replicaCount }}
  maxReplicas: {{ .Values.autoscaling.maxReplicas }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: {{ .Values.autoscaling.targetCPUUtilizationPercentage }}
  behavior:
    # One after the other: each new node is filled by the others, which costs them CPU time.
    scaleUp:
      stabilizationWindowSeconds: 600
      policies:
        - {type: Pods, value: 1, periodSeconds: 900}
    # Removing a node moves its data and disconnects its clients, which a dip in CPU usage does not justify.
    scaleDown:
      selectPolicy: Disabled
{{- end }}
