{{/* The namespaces to read as a JSON array, which is empty for all. */}}
{{- define "tocsin.ruleNamespaces" -}}
{{- with .Values.prometheusRules }}
{{- if and .allNamespaces .namespaces }}{{ fail "set only one of prometheusRules.namespaces and allNamespaces" }}{{ end }}
{{- if .allNamespaces }}[]{{ else }}{{ .namespaces | default (list $.Release.Namespace) | toJson }}{{ end }}
{{- end }}
{{- end }}

{{- define "tocsin.ruleSyncContainer" -}}
- name: rule-sync
  {{- include "tocsin.container" . | nindent 2 }}
  args:
    - kubernetes
    - sync-rules
    - --kubernetes.url=https://kubernetes.default.svc
    - --http.config.file=/etc/kubernetes-api/http.yml
    - --interval={{ .Values.prometheusRules.interval | default "30s" }}
    {{- with .Values.prometheusRules.selector }}
    - {{ print "--selector=" . | quote }}
    {{- end }}
    {{- range include "tocsin.ruleNamespaces" . | fromJsonArray }}
    - --namespace={{ . }}
    {{- end }}
    {{- /* Rules are validated with the server's PromQL features. */}}
    {{- with regexFindAll "promql-[a-z-]+" (join " " .Values.extraArgs) -1 }}
    - --enable-feature={{ join "," . }}
    {{- end }}
    # On the data volume, so that a member has its rules when it starts during an API outage.
    - /data/kubernetes-rules
  env:
    - {name: TOCSIN_JAVA_OPTS, value: "-XX:TieredStopAtLevel=1"}
  resources:
    {{- toYaml .Values.prometheusRules.resources | nindent 4 }}
  volumeMounts:
    - {name: data, mountPath: /data}
    - {name: kubernetes-api, mountPath: /etc/kubernetes-api, readOnly: true}
{{- end }}

{{- define "tocsin.ruleSyncVolume" -}}
- name: kubernetes-api
  projected:
    sources:
      - serviceAccountToken: {path: token}
      - configMap: {name: kube-root-ca.crt}
      - configMap: {name: {{ .Release.Name }}-rule-sync}
{{- end }}
