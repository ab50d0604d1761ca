{{- $name := include "tocsin.meshSecret" . }}
{{- if and $name (not .Values.cluster.secretName) }}
{{- $existing := dict }}
{{- if .Release.IsUpgrade }}{{ $existing = lookup "v1" "Secret" .Release.Namespace $name }}{{ end }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "tocsin.name" . }}-mesh
  labels:
    {{- include "tocsin.labels" . | nindent 4 }}
# Applying another random value must fail: it would split the cluster as pods restart.
immutable: true
data:
  secret: {{ ($existing.data).secret | default (randAlphaNum 48 | b64enc) | quote }}
{{- end }}
