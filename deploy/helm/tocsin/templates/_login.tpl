{{/* Not empty if members ask for a login or a client certificate. A file that the chart cannot read is taken to do so. */}}
{{- define "tocsin.hasLogin" -}}
{{- $web := .Values.webConfig | default dict }}
{{- $file := include "tocsin.flag" (list . "web.config.file" (include "tocsin.file" (list . "web"))) }}
{{- if ne $file "/etc/tocsin/web.yml" }}{{ $file }}
{{- else if or $web.basic_auth_users (kindIs "map" $web.bearer_tokens) (kindIs "map" $web.oidc) (kindIs "map" $web.trusted_proxy)
  (eq (toString ($web.tls_server_config).client_auth_type) "RequireAndVerifyClientCert") }}true{{ end }}
{{- end }}

{{/* Fails unless something asks for a login. Takes the root context, and the value that opens Tocsin to the outside. */}}
{{- define "tocsin.requireLogin" -}}
{{- $atProxy := (include "tocsin.accepted" (first .) | fromJson).proxyHasLogin }}
{{- if not (or (include "tocsin.hasLogin" (first .)) (eq (toString $atProxy) "true")) }}
  {{- fail (print (last .) " would let anyone who reaches it read and silence all alerts, because there is no login. "
    "Set up one in webConfig or existingSecrets.web. If a proxy in front of Tocsin asks for a login, set proxyHasLogin: true") }}
{{- end }}
{{- end }}
