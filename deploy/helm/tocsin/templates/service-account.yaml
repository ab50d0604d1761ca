{{- if include "tocsin.createsServiceAccount" . }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "tocsin.serviceAccountName" . | quote }}
  labels:
    {{- include "tocsin.labels" . | nindent 4 }}
  {{- with (.Values.serviceAccount).annotations }}
  annotations:
    {{- include "tocsin.strings" . | nindent 4 }}
  {{- end }}
{{- end }}
