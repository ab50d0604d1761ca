{{/*
Checks the values that an earlier chart ignored. They may be left over from another chart in any form, so the schema must not refuse them.
An unusable one is still ignored, with a warning. The result is JSON with the usable values and `warnings`.
*/}}
{{- define "tocsin.accepted" -}}
{{- $text := list "^\"" "a string" }}
{{- $switch := list "^(true|false)$" "true or false" }}
{{- $mapping := list "^[{]" "a mapping" }}
{{- /* A pattern for the value as JSON, and its description. */}}
{{- $forms := dict
  "fullnameOverride" (list "^\"([a-z]([-a-z0-9]{0,50}[a-z0-9])?)?\"$" "a name of up to 52 lowercase letters, digits and dashes")
  "fullnameConfirmed" $switch
  "keepLastValidConfig" $switch
  "strictValues" $switch
  "corsOrigin" (list "^\"" "a regular expression in a string")
  "minReadySeconds" (list "^\"?[0-9]+\"?$" "a number of seconds")
  "templates" (list "^[{]" "a mapping from file names to texts")
  "storage.emptyDir" (list "^([{]|true|false)" "true, false or a mapping")
  "service" $mapping
  "service.type" (list "^\"(ClusterIP|NodePort|LoadBalancer)\"$" "ClusterIP, NodePort or LoadBalancer")
  "service.nodePort" (list "^[1-9][0-9]{0,4}$" "a port number")
  "service.loadBalancerSourceRanges" (list "^\\[(\"[^\"]*\",?)*]$" "a list of strings")
  "service.annotations" $mapping
  "service.labels" $mapping
  "backup" $mapping
  "backup.enabled" $switch
  "backup.schedule" (list "^\"[^\"]" "a cron schedule")
  "backup.keep" (list "^[1-9][0-9]*$" "a number above 0")
  "backup.samples" $switch
  "backup.size" $text
  "backup.className" $text
  "backup.existingClaim" $text
  "backup.httpConfigSecret" $text
  "backup.podAnnotations" $mapping
  "backup.resources" $mapping }}

{{- /* The reasons by value. A section is ignored whole, because a Service without its source ranges would be open to all. */}}
{{- $ignored := dict }}
{{- $values := dict }}
{{- range $path, $form := $forms }}
  {{- $value := $.Values }}
  {{- range splitList "." $path }}{{ $value = index (kindIs "map" $value | ternary $value dict) . }}{{ end }}
  {{- $section := regexReplaceAll "^(service|backup)\\..*" $path "${1}" }}
  {{- /* The chart 0.5.0 made backups whatever this value was, and they must go on. */}}
  {{- if eq $path "backup.podAnnotations" }}{{ $section = $path }}{{ end }}
  {{- if kindIs "invalid" $value }}
  {{- else if not (regexMatch (first $form) (toJson $value)) }}
    {{- $_ := set $ignored $section (printf "%s must be %s" $path (last $form)) }}
    {{- $_ := unset $values $section }}
  {{- else if eq $path $section }}
    {{- $_ := set $values $path (deepCopy $value) }}
  {{- end }}
{{- end }}

{{- with $values.service }}
  {{- if and .nodePort (not (has .type (list "NodePort" "LoadBalancer"))) }}
    {{- $_ := set $ignored "service.nodePort" "it needs service.type NodePort or LoadBalancer" }}
    {{- $_ := unset . "nodePort" }}
  {{- end }}
  {{- if gt (int .nodePort) 65535 }}
    {{- $_ := set $ignored "service" "service.nodePort must be a port number" }}
  {{- else if and .loadBalancerSourceRanges (ne (toString .type) "LoadBalancer") }}
    {{- $_ := set $ignored "service" "service.loadBalancerSourceRanges needs service.type LoadBalancer" }}
  {{- end }}
{{- end }}

{{- if and (hasKey $values "corsOrigin") (regexMatch "^v?0\\.[1-5]\\." (toString .Values.image.tag)) }}
  {{- $_ := set $ignored "corsOrigin" "it needs an image of 0.6.0 or later" }}
{{- end }}

{{- if ($values.backup).enabled }}
  {{- if include "tocsin.imageBefore050" . }}
    {{- $_ := set $ignored "backup" "it needs an image of 0.5.0 or later" }}
  {{- else if and (pick (.Values.webConfig | default dict) "basic_auth_users" "bearer_tokens" "oidc") (not $values.backup.httpConfigSecret) }}
    {{- $_ := set $ignored "backup" "webConfig requires authentication, so backup.httpConfigSecret must name a Secret with an admin's credentials" }}
  {{- end }}
{{- end }}

{{- range $name, $content := $values.templates }}
  {{- $path := print "templates." $name }}
  {{- if or (has $name (list "alertmanager.yml" "tocsin.yml" "web.yml")) (not (regexMatch "^[\\w-][\\w.-]*$" $name)) }}
    {{- $_ := set $ignored $path "that cannot be the name of a template file; use one such as slack.tmpl" }}
  {{- else if not (has (kindOf $content) (list "string" "invalid")) }}
    {{- $_ := set $ignored $path "it must be a string" }}
  {{- end }}
  {{- if or (hasKey $ignored $path) (not $content) }}{{ $_ := unset $values.templates $name }}{{ end }}
{{- end }}

{{- $warnings := list }}
{{- range $path, $reason := $ignored }}
  {{- $_ := unset $values $path }}
  {{- $warnings = append $warnings (printf "the value %q has no effect: %s." $path $reason) }}
{{- end }}
{{- set $values "warnings" $warnings | toJson }}
{{- end }}

{{/* A comment for each value that has no effect. With strictValues, they are errors. */}}
{{- define "tocsin.valueWarnings" -}}
{{- $accepted := include "tocsin.accepted" . | fromJson }}
{{- $comments := include "tocsin.unknownValues" . }}
{{- $warnings := concat $accepted.warnings (list (include "tocsin.naming" . | fromJson).warning (include "tocsin.volume" . | fromJson).warning) }}
{{- range list "tocsin.unusedValues" "tocsin.conflicts" "tocsin.unloadedRules" "tocsin.unexpandedVariables" }}
  {{- range include . $ | splitList "\n" }}{{ $warnings = append $warnings (trim .) }}{{ end }}
{{- end }}
{{- range compact $warnings | uniq }}
  {{- $comments = print $comments "\n# WARNING: " . }}
{{- end }}
{{- if and $comments $accepted.strictValues }}{{ fail (print "strictValues is set, and" (replace "# WARNING: " "" $comments)) }}{{ end }}
{{- $comments }}
{{- end }}
