apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "tocsin.name" . }}
  labels:
    {{- include "tocsin.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "tocsin.selector" . | nindent 6 }}
