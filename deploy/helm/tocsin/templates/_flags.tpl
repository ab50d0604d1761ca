{{/* The members' command line. A flag in extraArgs replaces the chart's, unless the server takes it several times. */}}
{{- define "tocsin.args" -}}
{{- $extra := include "tocsin.extraFlags" . | fromJson }}
{{- $args := list }}
{{- range include "tocsin.ownArgs" . | fromYamlArray }}
  {{- $name := splitList "=" . | first | trimPrefix "--" | trimPrefix "no-" }}
  {{- if or (not (hasKey $extra $name)) (include "tocsin.isRepeatable" $name) }}{{ $args = append $args . }}{{ end }}
{{- end }}
{{- concat $args (.Values.extraArgs | default list) | toYaml }}
{{- end }}

{{- define "tocsin.isRepeatable" -}}
{{- if has . (list "rules" "prometheus.url" "kubernetes.directory" "enable-feature" "cluster.peer" "cluster.additional-secret-file"
  "web.listen-address" "web.cors.origin" "ha-tracker.cluster-label" "shadow.alertmanager-url") }}true{{ end }}
{{- end }}

{{/* extraArgs as JSON, with a list of values for each flag. It reads --a=b, --a b, --a and --no-a. */}}
{{- define "tocsin.extraFlags" -}}
{{- $flags := dict }}
{{- $words := append (.Values.extraArgs | default list) "--" }}
{{- range $i, $word := initial $words }}
  {{- if hasPrefix "--" $word }}
    {{- $parts := regexSplit "=" (trimPrefix "--" $word) 2 }}
    {{- $name := first $parts | trimPrefix "no-" }}
    {{- $value := index $words (add1 $i) }}
    {{- if rest $parts }}{{ $value = last $parts }}
    {{- else if hasPrefix "--" $value }}{{ $value = eq $name (first $parts) | toString }}
    {{- end }}
    {{- $_ := set $flags $name (append (get $flags $name | default list) $value) }}
  {{- end }}
{{- end }}
{{- toJson $flags }}
{{- end }}

{{/* The value that members get for a flag. Takes the root context, the flag's name, and its value if extraArgs lacks it. */}}
{{- define "tocsin.flag" -}}
{{- get (include "tocsin.extraFlags" (first .) | fromJson) (index . 1) | default . | last | default "" }}
{{- end }}

{{/* Not empty if members have a web configuration. */}}
{{- define "tocsin.secured" -}}
{{- if include "tocsin.flag" (list . "web.config.file" (or .Values.webConfig ((.Values.existingSecrets).web).name)) }}true{{ end }}
{{- end }}

{{- define "tocsin.clustered" -}}
{{- include "tocsin.flag" (list . "cluster.listen-address" ":9094") }}
{{- end }}

{{- define "tocsin.ownArgs" -}}
{{- $accepted := include "tocsin.accepted" . | fromJson }}
- --config.file={{ include "tocsin.file" (list . "alertmanager") }}
- --tocsin.config={{ include "tocsin.file" (list . "tocsin") }}
{{- if ((.Values.existingSecrets).tocsin).name }}
- --rules=/etc/tocsin-rules/*
{{- end }}
{{- if include "tocsin.syncsRules" . }}
- --kubernetes.directory=/data/kubernetes-rules
{{- end }}
{{- if include "tocsin.syncsRoutes" . }}
- --kubernetes.directory=/run/kubernetes-routes
{{- end }}
- --config.auto-reload-interval={{ .Values.reloadInterval }}
- --{{ if eq (toString $accepted.keepLastValidConfig) "false" }}no-{{ end }}config.keep-last-valid
- --storage.path=/data
{{- range include "tocsin.retentionArgs" . | fromJsonArray }}
- {{ . }}
{{- end }}
{{- if include "tocsin.clustered" . }}
- --cluster.advertise-address=[$(POD_IP)]:9094
# The headless Service, which members resolve periodically.
- --cluster.peer={{ include "tocsin.name" . }}:9094
- --cluster.label={{ .Release.Namespace }}/{{ include "tocsin.name" . }}
{{- if include "tocsin.emptyDir" . }}
# A lost pod returns as a new member.
- --cluster.reconnect-timeout=5m
{{- end }}
{{- if include "tocsin.meshSecret" . }}
- --cluster.secret-file=/etc/tocsin-cluster/secret
{{- end }}
{{- if .Values.cluster.additionalSecretName }}
- --cluster.additional-secret-file=/etc/tocsin-cluster-additional/secret
{{- end }}
{{- end }}
{{- if or .Values.webConfig ((.Values.existingSecrets).web).name }}
- --web.config.file={{ include "tocsin.file" (list . "web") }}
{{- end }}
{{- if include "tocsin.secured" . }}
- --web.probe-listen-address=:9095
{{- end }}
{{- if (.Values.otlp).enabled }}
- --web.enable-otlp-receiver
{{- end }}
{{- with include "tocsin.externalUrl" . }}
- {{ print "--web.external-url=" . | trim | quote }}
{{- end }}
{{- with .Values.routePrefix }}
- {{ print "--web.route-prefix=" . | trim | quote }}
{{- end }}
{{- range $accepted.prometheusUrls }}
- {{ print "--prometheus.url=" . | quote }}
{{- end }}
{{- if hasKey $accepted "corsOrigin" }}
- {{ print "--web.cors.origin=" $accepted.corsOrigin | quote }}
{{- end }}
{{- end }}
