{{- if (.Values.serviceMonitor).enabled }}
{{- $defaults := dict "port" "http" "scheme" (include "tocsin.scheme" .) "path" (print (include "tocsin.prefix" .) "/metrics") }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "tocsin.name" . }}
  labels:
    {{- $labels := include "tocsin.strings" (.Values.serviceMonitor.labels | default dict) | fromYaml }}
    {{- include "tocsin.override" (list (include "tocsin.labels" . | fromYaml) $labels) | nindent 4 }}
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
