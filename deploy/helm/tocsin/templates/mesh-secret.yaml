{{- $name := include "tocsin.meshSecret" . }}
{{- if and $name (not .Values.cluster.secretName) }}
{{- $existing := lookup "v1" "Secret" .Release.Namespace $name }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}-mesh
  labels:
    {{- include "tocsin.labels" . | nindent 4 }}
# Applying another random value must fail: it would split the cluster as pods restart.
immutable: true
data:
  secret: {{ ($existing.data).secret | default (randAlphaNum 48 | b64enc) | quote }}
{{- end }}
