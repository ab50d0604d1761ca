{{/*
Checks the values that an earlier chart ignored. They may be left over from another chart in any form, so the schema must not refuse them.
An unusable one gets a warning and its default, and changes no other value. The result is JSON with the usable values and `warnings`.
*/}}
{{- define "tocsin.accepted" -}}
{{- /* Each form has a pattern for the value as JSON, its description, and what else is read in its place: see tocsin.reading. */}}
{{- $text := list "^\"" "a string" "text" }}
{{- $switch := list "^(true|false)$" "true or false" "switch" }}
{{- $mapping := list "^[{]" "a mapping" "" }}
{{- $quantity := `[0-9.]+([eE][+]?[0-9]+)?(k|[MGTP]|[KMGTP]i)?` }}
{{- /* The chart 0.6.0 ignored a quoted fullnameConfirmed or storage.emptyDir. To read them would take its members' volumes away. */}}
{{- $forms := dict
  "fullnameOverride" (list "^\"([a-z]([-a-z0-9]{0,50}[a-z0-9])?)?\"$" "a name of up to 52 lowercase letters, digits and dashes" "")
  "fullnameConfirmed" (list "^(true|false)$" "true or false, without quotes" "")
  "keepLastValidConfig" $switch
  "strictValues" $switch
  "proxyHasLogin" $switch
  "corsOrigin" (list "^\"" "a regular expression in a string" "")
  "prometheusUrls" (list "^\\[(\"https?://[^\"]+\",?)*]$" "a list of addresses such as http://prometheus:9090" "urls")
  "minReadySeconds" (list "^\"?[0-9]+\"?$" "a number of seconds" "")
  "templates" (list "^[{]" "a mapping from file names to texts" "")
  "storage.emptyDir" (list "^([{]|true|false)" "a mapping, or true or false without quotes" "")
  "storage.emptyDir.enabled" (list "^\"?(true|false)\"?$" "true or false" "")
  "storage.emptyDir.medium" (list "^\"" "a string" "")
  "storage.emptyDir.sizeLimit" (list (printf `^"?(%s)?"?$` $quantity) "a size such as 2Gi" "")
  "service" $mapping
  "service.type" (list "^\"(ClusterIP|NodePort|LoadBalancer)\"$" "ClusterIP, NodePort or LoadBalancer" "")
  "service.nodePort" (list "^[1-9][0-9]{0,4}$" "a port number" "number")
  "service.loadBalancerSourceRanges" (list "^\\[(\"[^\"]*\",?)*]$" "a list of strings" "ranges")
  "service.annotations" $mapping
  "service.labels" $mapping
  "backup" $mapping
  "backup.enabled" $switch
  "backup.schedule" (list "^\"[^\"]" "a cron schedule" "")
  "backup.keep" (list "^[1-9][0-9]*$" "a number above 0" "number")
  "backup.samples" $switch
  "backup.size" (list (printf `^"(%s)?"$` $quantity) "a size such as 10Gi" "")
  "backup.className" $text
  "backup.existingClaim" $text
  "backup.httpConfigSecret" $text
  "backup.podAnnotations" $mapping
  "backup.resources" $mapping }}

{{- $warnings := list }}
{{- /* The reasons by value. */}}
{{- $ignored := dict }}
{{- $values := dict }}
{{- /* A section sorts before its fields, so its copy is there when they are checked. */}}
{{- range $path, $form := $forms }}
  {{- $value := $.Values }}
  {{- range splitList "." $path }}{{ $value = index (kindIs "map" $value | ternary $value dict) . }}{{ end }}
  {{- if not (kindIs "invalid" $value) }}
    {{- $section := regexReplaceAll `\.\w+$` $path "" }}
    {{- $isField := and (ne $section $path) (hasKey $forms $section) }}
    {{- $parent := ternary (get $values $section) $values $isField }}
    {{- $key := ternary (splitList "." $path | last) $path $isField }}
    {{- $read := include "tocsin.reading" (list (last $form) $value) }}
    {{- if regexMatch (first $form) (toJson $value) }}
      {{- $_ := set $parent $key (deepCopy $value) }}
    {{- else if and $read (regexMatch (first $form) $read) }}
      {{- $_ := set $parent $key (printf "[%s]" $read | fromJsonArray | first) }}
      {{- $warnings = append $warnings (printf "the value %q should be %s, and is read as %s." $path (index $form 1) $read) }}
    {{- else }}
      {{- $_ := unset $parent $key }}
      {{- $_ := set $ignored $path (print "it must be " (index $form 1)) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* These two have another default than a missing field. Templates cannot read values.yaml. */}}
{{- if hasKey $ignored "storage.emptyDir.enabled" }}{{ $_ := set (get $values "storage.emptyDir") "enabled" false }}{{ end }}
{{- if hasKey $ignored "backup.resources" }}
  {{- $_ := set $values.backup "resources" (fromYaml "{requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 256Mi}}") }}
{{- end }}

{{- $service := $values.service | default dict }}
{{- if gt (int $service.nodePort) 65535 }}
  {{- $_ := set $ignored "service.nodePort" "it must be a port number" }}
{{- else if and $service.nodePort (not (has $service.type (list "NodePort" "LoadBalancer"))) }}
  {{- $_ := set $ignored "service.nodePort" "it needs service.type NodePort or LoadBalancer" }}
{{- end }}
{{- if hasKey $ignored "service.nodePort" }}{{ $_ := unset $service "nodePort" }}{{ end }}

{{- $ranges := "service.loadBalancerSourceRanges" }}
{{- if ne (toString $service.type) "LoadBalancer" }}
  {{- if $service.loadBalancerSourceRanges }}{{ $_ := set $ignored $ranges "it needs service.type LoadBalancer" }}{{ end }}
  {{- $_ := unset $service "loadBalancerSourceRanges" }}
{{- else if hasKey $ignored $ranges }}
  {{- /* Without ranges it would be open to all. No client has the broadcast address. */}}
  {{- $_ := set $service "loadBalancerSourceRanges" (list "255.255.255.255/32") }}
  {{- $_ := unset $ignored $ranges }}
  {{- $warnings = append $warnings (printf "the value %q must be a list of strings. Until it is, the load balancer admits nobody." $ranges) }}
{{- end }}

{{- /* The CronJob stays, because a failed Job is noticed and a missing one is not. */}}
{{- if ($values.backup).enabled }}
  {{- if and (pick (.Values.webConfig | default dict) "basic_auth_users" "bearer_tokens" "oidc") (not $values.backup.httpConfigSecret) }}
    {{- $warnings = append $warnings "backups will fail: webConfig requires authentication, so backup.httpConfigSecret must name a Secret with an admin's credentials." }}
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

{{- range $path, $reason := $ignored }}
  {{- $warnings = append $warnings (printf "the value %q has no effect: %s." $path $reason) }}
{{- end }}
{{- set $values "warnings" $warnings | toJson }}
{{- end }}

{{/* Takes a kind and a value of another type, such as a number in quotes. Gives what it means as JSON, or nothing if that is unclear. */}}
{{- define "tocsin.reading" -}}
{{- $kind := first . }}
{{- $word := last . | toJson | trimAll "\"" | trim }}
{{- if and (eq $kind "switch") (regexMatch "(?i)^(true|yes|on|1)$" $word) }}true
{{- else if and (eq $kind "switch") (regexMatch "(?i)^(false|no|off|0)$" $word) }}false
{{- else if and (eq $kind "number") (regexMatch "^[0-9]+$" $word) }}{{ atoi $word }}
{{- else if and (eq $kind "text") (regexMatch "^[0-9]+$" $word) }}{{ quote $word }}
{{- else if and (eq $kind "ranges") (regexMatch "^([0-9a-fA-F.:]+/[0-9]+[, ]*)+$" $word) }}{{ regexFindAll "[^, ]+" $word -1 | toJson }}
{{- else if and (eq $kind "urls") (hasPrefix "http" $word) }}{{ regexFindAll "[^, ]+" $word -1 | toJson }}
{{- end }}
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
