{{- if include "tocsin.syncs" . }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "tocsin.name" . }}-rule-sync
  labels:
    {{- include "tocsin.labels" . | nindent 4 }}
data:
  http.yml: |
    authorization: {credentials_file: /etc/kubernetes-api/token}
    tls_config: {ca_file: /etc/kubernetes-api/ca.crt}
{{- $name := printf "%s:%s:rule-sync" .Release.Namespace (include "tocsin.name" .) }}
{{- range $namespace, $rules := include "tocsin.syncPermissions" . | fromJson }}
{{- $kind := empty $namespace | ternary "ClusterRole" "Role" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata:
  name: {{ $name }}
  {{- with $namespace }}
  namespace: {{ . | quote }}
  {{- end }}
  labels:
    {{- include "tocsin.labels" $ | nindent 4 }}
rules:
  {{- toYaml $rules | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  name: {{ $name }}
  {{- with $namespace }}
  namespace: {{ . | quote }}
  {{- end }}
  labels:
    {{- include "tocsin.labels" $ | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: {{ $kind }}, name: {{ $name | quote }}}
subjects:
  - {kind: ServiceAccount, name: {{ include "tocsin.serviceAccountName" $ | quote }}, namespace: {{ $.Release.Namespace | quote }}}
{{- end }}
{{- end }}
