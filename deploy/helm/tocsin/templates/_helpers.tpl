{{- define "tocsin.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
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
{{- if .Values.externalUrl }}{{ .Values.externalUrl }}
{{- else if and (.Values.ingress).enabled (not (contains "--web.external-url" (join " " .Values.extraArgs))) -}}
http{{ if .Values.ingress.tlsSecretName }}s{{ end }}://{{ .Values.ingress.host }}{{ include "tocsin.prefix" . }}
{{- end }}
{{- end }}

{{- define "tocsin.prefix" -}}
{{- with .Values.routePrefix | default (urlParse .Values.externalUrl).path | trimAll "/" }}/{{ . }}{{ end }}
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
{{- $byFlag := regexMatch "--cluster.(secret-file|tls-config)" (join " " .Values.extraArgs) }}
{{- if .Values.cluster.secretName }}{{ .Values.cluster.secretName }}
{{- else if and .Values.cluster.generateSecret (not $byFlag) }}
  {{- $generate := true }}
  {{- if .Release.IsUpgrade }}
    {{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name }}
    {{- $generate = or (contains "--cluster.secret-file" (toJson $running.spec)) (lookup "v1" "Secret" .Release.Namespace (printf "%s-mesh" .Release.Name)) }}
  {{- else if eq (toString .Values.cluster.generateSecret) "auto" }}
    {{- /* `helm template` does not know the cluster's kinds, and Argo CD cannot list anything. Both render every upgrade as an install. */}}
    {{- $generate = and (.Capabilities.APIVersions.Has "apps/v1/StatefulSet") (lookup "v1" "Secret" .Release.Namespace "") }}
  {{- end }}
  {{- if $generate }}{{ .Release.Name }}-mesh{{ end }}
{{- end }}
{{- end }}
