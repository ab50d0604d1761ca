{{/* The sidecar that reads PrometheusRule and AlertmanagerConfig objects. */}}

{{/* Each of these three is empty if the feature is off. As in the Operator, the selector {} selects everything. */}}
{{- define "tocsin.syncsRules" -}}
{{- if or (.Values.prometheusRules).enabled (kindIs "map" .Values.ruleSelector) }}true{{ end }}
{{- end }}

{{- define "tocsin.syncsRoutes" -}}
{{- if or (kindIs "map" .Values.alertmanagerConfigSelector) (.Values.alertmanagerConfiguration).name }}true{{ end }}
{{- end }}

{{- define "tocsin.syncs" -}}
{{- include "tocsin.syncsRules" . }}{{ include "tocsin.syncsRoutes" . }}
{{- end }}

{{/* A LabelSelector in the syntax of kubectl. */}}
{{- define "tocsin.labelSelector" -}}
{{- $terms := list }}
{{- range $name, $value := (.).matchLabels }}{{ $terms = append $terms (printf "%s=%s" $name (include "tocsin.string" $value)) }}{{ end }}
{{- range (.).matchExpressions }}
  {{- if has .operator (list "In" "NotIn") }}
    {{- $terms = append $terms (printf "%s %s (%s)" .key (lower .operator) (join "," (required "In and NotIn need values" .values))) }}
  {{- else }}
    {{- $terms = append $terms (print (eq .operator "Exists" | ternary "" "!") .key) }}
  {{- end }}
{{- end }}
{{- join "," $terms }}
{{- end }}

{{/* The namespaces to read as a JSON array, which is empty for all. */}}
{{- define "tocsin.ruleNamespaces" -}}
{{- $rules := .Values.prometheusRules | default dict }}
{{- if and $rules.allNamespaces $rules.namespaces }}{{ fail "set only one of prometheusRules.namespaces and allNamespaces" }}{{ end }}
{{- if $rules.namespaces }}{{ toJson $rules.namespaces }}
{{- else if or $rules.allNamespaces (kindIs "map" .Values.ruleNamespaceSelector) }}[]
{{- else }}{{ list .Release.Namespace | toJson }}
{{- end }}
{{- end }}

{{- define "tocsin.routeNamespaces" -}}
{{- if .Values.alertmanagerConfigNamespaces }}{{ toJson .Values.alertmanagerConfigNamespaces }}
{{- else if kindIs "map" .Values.alertmanagerConfigNamespaceSelector }}[]
{{- else }}{{ list .Release.Namespace | toJson }}
{{- end }}
{{- end }}

{{/* tocsin.yml. Where namespaces are confined they are the teams, unless it names another label. */}}
{{- define "tocsin.ownConfig" -}}
{{- $config := deepCopy (.Values.tocsin | default dict) }}
{{- if or .Values.enforcedNamespaceLabel (include "tocsin.syncsRoutes" .) }}
  {{- $_ := set $config "scopes" (merge ($config.scopes | default dict) (dict "label" (.Values.enforcedNamespaceLabel | default "namespace"))) }}
{{- end }}
{{- toYaml $config }}
{{- end }}

{{/* The flags of the sidecar as a JSON array. */}}
{{- define "tocsin.syncArgs" -}}
{{- $rules := .Values.prometheusRules | default dict }}
{{- $args := list (print "--interval=" ($rules.interval | default "30s")) (print "--own-namespace=" .Release.Namespace) }}
{{- if include "tocsin.syncsRules" . }}
  {{- if and $rules.selector .Values.ruleSelector }}{{ fail "set only one of prometheusRules.selector and ruleSelector" }}{{ end }}
  {{- /* On the data volume, so that a member has its rules when it starts during an API outage. The path is also part of each group's identity. */}}
  {{- $args = append $args "--rules.directory=/data/kubernetes-rules" }}
  {{- with $rules.selector | default (include "tocsin.labelSelector" .Values.ruleSelector) }}{{ $args = append $args (print "--rules.selector=" .) }}{{ end }}
  {{- with include "tocsin.labelSelector" .Values.ruleNamespaceSelector }}{{ $args = append $args (print "--rules.namespace-selector=" .) }}{{ end }}
  {{- range include "tocsin.ruleNamespaces" . | fromJsonArray }}{{ $args = append $args (print "--rules.namespace=" .) }}{{ end }}
  {{- with .Values.enforcedNamespaceLabel }}{{ $args = append $args (print "--enforced-namespace-label=" .) }}{{ end }}
  {{- range .Values.excludedFromEnforcement }}
    {{- if eq (.resource | default "prometheusrules") "prometheusrules" }}
      {{- $args = append $args (print "--excluded-from-enforcement=" (list .namespace .name | compact | join "/")) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if include "tocsin.syncsRoutes" . }}
  {{- $args = concat $args (list "--routes.directory=/run/kubernetes-routes" "--routes.last-valid-directory=/data/kubernetes-routes") }}
  {{- if kindIs "map" .Values.alertmanagerConfigSelector }}
    {{- with include "tocsin.labelSelector" .Values.alertmanagerConfigSelector }}{{ $args = append $args (print "--routes.selector=" .) }}{{ end }}
    {{- with include "tocsin.labelSelector" .Values.alertmanagerConfigNamespaceSelector }}{{ $args = append $args (print "--routes.namespace-selector=" .) }}{{ end }}
    {{- range include "tocsin.routeNamespaces" . | fromJsonArray }}{{ $args = append $args (print "--routes.namespace=" .) }}{{ end }}
  {{- else }}
    {{- $args = append $args "--routes.base-only" }}
  {{- end }}
  {{- with (.Values.alertmanagerConfigMatcherStrategy).type }}{{ $args = append $args (print "--matcher-strategy=" .) }}{{ end }}
  {{- with (.Values.alertmanagerConfiguration).name }}{{ $args = append $args (print "--base-object=" .) }}{{ end }}
{{- end }}
{{- toJson $args }}
{{- end }}

{{- define "tocsin.ruleSyncContainer" -}}
- name: rule-sync
  {{- include "tocsin.container" . | nindent 2 }}
  args:
    - kubernetes
    - sync
    - --kubernetes.url=https://kubernetes.default.svc
    - --http.config.file=/etc/kubernetes-api/http.yml
    {{- include "tocsin.syncArgs" . | fromJsonArray | toYaml | nindent 4 }}
  env:
    - {name: TOCSIN_JAVA_OPTS, value: "-XX:TieredStopAtLevel=1"}
    - {name: TOCSIN_RESTART, value: "true"}
  resources:
    {{- toYaml (.Values.prometheusRules).resources | nindent 4 }}
  volumeMounts:
    - {name: data, mountPath: /data}
    {{- if include "tocsin.syncsRoutes" . }}
    - {name: kubernetes-routes, mountPath: /run/kubernetes-routes}
    {{- end }}
    - {name: kubernetes-api, mountPath: /etc/kubernetes-api, readOnly: true}
{{- end }}

{{- define "tocsin.ruleSyncVolume" -}}
- name: kubernetes-api
  projected:
    sources:
      - serviceAccountToken: {path: token}
      - configMap: {name: kube-root-ca.crt}
      - configMap: {name: {{ include "tocsin.name" . }}-rule-sync}
{{- if include "tocsin.syncsRoutes" . }}
# In memory, because the converted objects contain their Secrets.
- name: kubernetes-routes
  emptyDir: {medium: Memory}
{{- end }}
{{- end }}

{{/* The sidecar's RBAC rules as a JSON object, by namespace. The empty namespace stands for the whole cluster. */}}
{{- define "tocsin.syncPermissions" -}}
{{- $resources := dict }}
{{- $routeNamespaces := list }}
{{- $selectsNamespaces := false }}
{{- if include "tocsin.syncsRules" . }}
  {{- range include "tocsin.ruleNamespaces" . | fromJsonArray | default (list "") }}{{ $_ := set $resources . (list "prometheusrules") }}{{ end }}
  {{- $selectsNamespaces = include "tocsin.labelSelector" .Values.ruleNamespaceSelector }}
{{- end }}
{{- if kindIs "map" .Values.alertmanagerConfigSelector }}
  {{- $routeNamespaces = include "tocsin.routeNamespaces" . | fromJsonArray | default (list "") }}
  {{- $selectsNamespaces = or $selectsNamespaces (include "tocsin.labelSelector" .Values.alertmanagerConfigNamespaceSelector) }}
{{- end }}
{{- if (.Values.alertmanagerConfiguration).name }}{{ $routeNamespaces = append $routeNamespaces .Release.Namespace | uniq }}{{ end }}
{{- range $routeNamespaces }}{{ $_ := set $resources . (append (get $resources . | default list) "alertmanagerconfigs") }}{{ end }}
{{- $permissions := dict }}
{{- range $namespace, $names := $resources }}
  {{- $rules := list
    (dict "apiGroups" (list "monitoring.coreos.com") "resources" $names "verbs" (list "list" "watch"))
    (dict "apiGroups" (list "") "resources" (list "events") "verbs" (list "create")) }}
  {{- if has "alertmanagerconfigs" $names }}
    {{- $rules = append $rules (dict "apiGroups" (list "") "resources" (list "secrets" "configmaps") "verbs" (list "get")) }}
  {{- end }}
  {{- $_ := set $permissions $namespace $rules }}
{{- end }}
{{- if $selectsNamespaces }}
  {{- $_ := set $permissions "" (append (get $permissions "" | default list) (dict "apiGroups" (list "") "resources" (list "namespaces") "verbs" (list "list"))) }}
{{- end }}
{{- toJson $permissions }}
{{- end }}
