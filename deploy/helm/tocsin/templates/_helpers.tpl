{{/* `helm template` does not know the cluster's kinds, and Argo CD cannot list anything. Both render every upgrade as an install. */}}
{{- define "tocsin.seesCluster" -}}
{{- if and (.Capabilities.APIVersions.Has "apps/v1/StatefulSet") (lookup "v1" "Secret" .Release.Namespace "") }}true{{ end }}
{{- end }}

{{- define "tocsin.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* The Services and the disruption budget must not select these pods. */}}
{{- define "tocsin.backupSelector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}-backup
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "tocsin.labels" -}}
{{ include "tocsin.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* A value of a label or annotation. Helm reads every number as a float, which would print as 1e+06. */}}
{{- define "tocsin.string" -}}
{{ if kindIs "string" . }}{{ . }}{{ else }}{{ toJson . }}{{ end }}
{{- end }}

{{/* Labels or annotations. Kubernetes accepts only strings, and null leaves an entry out. */}}
{{- define "tocsin.strings" -}}
{{- $strings := dict }}
{{- range $name, $value := . }}
  {{- if not (kindIs "invalid" $value) }}{{ $_ := set $strings $name (include "tocsin.string" $value) }}{{ end }}
{{- end }}
{{- toYaml $strings }}
{{- end }}

{{/* Newer values are read as (.Values.a).b, because `helm upgrade --reuse-values` leaves them undefined. */}}

{{- define "tocsin.container" -}}
image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  {{- include "tocsin.containerSecurityContext" . | nindent 2 }}
{{- end }}

{{- define "tocsin.externalUrl" -}}
{{- $url := .Values.externalUrl }}
{{- if and (not $url) (.Values.ingress).enabled }}
  {{- $url = print (empty .Values.ingress.tlsSecretName | ternary "http://" "https://") .Values.ingress.host (include "tocsin.prefix" .) }}
{{- end }}
{{- include "tocsin.flag" (list . "web.external-url" $url) }}
{{- end }}

{{/* The route prefix, as members derive it. The URL's host is cut off first, because it may be a variable that cannot be parsed. */}}
{{- define "tocsin.prefix" -}}
{{- $path := regexReplaceAll "^([^/]*//)?[^/]*" (include "tocsin.flag" (list . "web.external-url" .Values.externalUrl)) "" }}
{{- $prefix := include "tocsin.flag" (list . "web.route-prefix" .Values.routePrefix) | default (urlParse (print "//host" $path)).path }}
{{- if not (contains "$(" $prefix) }}{{ with trimAll "/" $prefix }}/{{ . }}{{ end }}{{ end }}
{{- end }}

{{- define "tocsin.scheme" -}}
{{ .Values.scheme | default (empty (.Values.webConfig).tls_server_config | ternary "http" "https") }}
{{- end }}

{{/* The path of a configuration file. Takes the root context and "alertmanager", "tocsin" or "web". */}}
{{- define "tocsin.file" -}}
{{- $secret := get ((first .).Values.existingSecrets | default dict) (last .) | default dict }}
{{- $file := printf "%s.yml" (last .) }}
{{- if $secret.name }}/etc/tocsin-secrets/{{ last . }}/{{ $secret.key | default $file }}{{ else }}/etc/tocsin/{{ $file }}{{ end }}
{{- end }}

{{/*
The name of the Secret that authenticates the mesh, if any. Members with and without a secret cannot connect,
so adding one to a running StatefulSet would split the cluster during the rollout.
*/}}
{{- define "tocsin.meshSecret" -}}
{{- $byFlag := pick (include "tocsin.extraFlags" . | fromJson) "cluster.secret-file" "cluster.tls-config" }}
{{- if .Values.cluster.secretName }}{{ .Values.cluster.secretName }}
{{- else if and .Values.cluster.generateSecret (not $byFlag) }}
  {{- $generate := true }}
  {{- if .Release.IsUpgrade }}
    {{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "tocsin.name" .) }}
    {{- $generate = or (contains "--cluster.secret-file" (toJson $running.spec)) (lookup "v1" "Secret" .Release.Namespace (printf "%s-mesh" (include "tocsin.name" .))) }}
  {{- else if eq (toString .Values.cluster.generateSecret) "auto" }}
    {{- $generate = include "tocsin.seesCluster" . }}
  {{- end }}
  {{- if $generate }}{{ include "tocsin.name" . }}-mesh{{ end }}
{{- end }}
{{- end }}

{{/* The URL of the members' manual. Without an external URL, it needs the port-forward of the notes. */}}
{{- define "tocsin.manual" -}}
{{- include "tocsin.externalUrl" . | default (printf "%s://localhost:9093%s" (include "tocsin.scheme" .) (include "tocsin.prefix" .)) | trimSuffix "/" }}/manual
{{- end }}
