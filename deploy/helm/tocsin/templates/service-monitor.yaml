{{- if (.Values.serviceMonitor).enabled }}
{{- $defaults := dict "port" "http" "scheme" (include "tocsin.scheme" .) "path" (print (include "tocsin.prefix" .) "/metrics") }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "tocsin.name" . }}
  labels:
    {{- include "tocsin.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- include "tocsin.strings" . | nindent 4 }}
    {{- end }}
spec:
  # The supplied rules and dashboard expect job="tocsin".
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      {{- include "tocsin.selector" . | nindent 6 }}
      app.kubernetes.io/component: members
  endpoints:
    {{- mergeOverwrite $defaults (.Values.serviceMonitor.endpoint | default dict) | list | toYaml | nindent 4 }}
{{- end }}
