# Members reload changed files. An invalid one is logged, and the previous configuration stays active.
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "tocsin.name" . }}-config
  labels:
    {{- include "tocsin.labels" . | nindent 4 }}
  {{- $grouping := include "tocsin.grouping" . }}
  {{- if eq $grouping "installed" }}
  annotations:
    tocsin/kept-grouping: "true"
  {{- end }}
stringData:
  alertmanager.yml: |
    {{- $alertmanager := deepCopy (.Values.alertmanager | default dict) }}
    {{- if eq $grouping "default" "installed" }}{{ $_ := set $alertmanager.route "group_by" (list "alertname") }}{{ end }}
    {{- $templates := (include "tocsin.accepted" . | fromJson).templates }}
    {{- range $name, $text := $templates }}
      {{- $_ := set $alertmanager "templates" (append ($alertmanager.templates | default list) (print "/etc/tocsin/" $name) | uniq) }}
    {{- end }}
    {{- toYaml $alertmanager | nindent 4 }}
  tocsin.yml: |
    {{- include "tocsin.ownConfig" . | nindent 4 }}
  {{- with .Values.webConfig }}
  web.yml: |
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- /* In one object with the receivers that use them, so that both change at once. */}}
  {{- range $name, $text := $templates }}
  {{ quote $name }}: {{ quote $text }}
  {{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "tocsin.name" . }}-rules
  labels:
    {{- include "tocsin.labels" . | nindent 4 }}
data:
  {{- range $name, $rules := .Values.rules }}
  {{ $name }}: |2
    {{- kindIs "string" $rules | ternary $rules (toYaml $rules) | nindent 4 }}
  {{- else }} {}
  {{- end }}
