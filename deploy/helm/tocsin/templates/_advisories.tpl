{{/* A comment for each value with which a member cannot work. Earlier charts accepted these in silence, so strictValues lets them pass. */}}
{{- define "tocsin.advisories" -}}
{{- range print (include "tocsin.memoryAdvisories" .) "\n" (include "tocsin.unmountedFiles" .) | splitList "\n" }}
  {{- with trim . }}
# WARNING (advisory): {{ . }}
  {{- end }}
{{- end }}
{{- end }}

{{/* A line if the memory limit is too low for a JVM, or for the heap that it is given. */}}
{{- define "tocsin.memoryAdvisories" -}}
{{- $written := "" }}
{{- if and (kindIs "map" .Values.resources) (kindIs "map" .Values.resources.limits) }}{{ $written = toString .Values.resources.limits.memory }}{{ end }}
{{- if regexMatch "^[0-9.]+([eE][+]?[0-9]+)?(k|[MGT]|[KMGT]i)?$" $written }}
  {{- $limit := include "tocsin.bytes" $written | int64 }}
  {{- if and (gt $limit 0) (lt $limit 0xC000000) }}
    resources.limits.memory is {{ $written }}, and an idle member already uses about 150 MiB, so the members will be killed again and again. Set at least 512Mi.
  {{- end }}
  {{- $options := toString .Values.javaOptions }}
  {{- range .Values.extraEnv }}
    {{- if and (kindIs "map" .) (eq (toString .name) "TOCSIN_JAVA_OPTS") }}{{ $options = toString .value }}{{ end }}
  {{- end }}
  {{- with regexFindAll "-Xmx[0-9]+[kKmMgGtT]?" $options -1 | last }}
    {{- $unit := get (dict "k" "Ki" "m" "Mi" "g" "Gi" "t" "Ti") (regexFind "[^0-9]$" . | lower) }}
    {{- if and (gt $limit 0) (ge (include "tocsin.bytes" (print (regexFind "[0-9]+" .) $unit) | int64) $limit) }}
      the heap of {{ . }} does not fit into resources.limits.memory of {{ $written }}, so a busy member will be killed. Remove {{ . }}, and the heap is half of the limit.
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* A line for each file that the configuration names in a `_file` key, and that no volume can hold. */}}
{{- define "tocsin.unmountedFiles" -}}
{{- /* These come from the chart's other values, the image, or Kubernetes itself. */}}
{{- $folders := list "/data" "/etc/tocsin-rules" "/etc/tocsin-cluster" "/etc/tocsin-cluster-additional" "/etc/ssl" "/var/run/secrets" "/run/secrets" }}
{{- range $file, $secret := .Values.existingSecrets }}
  {{- if and (kindIs "map" $secret) $secret.name }}{{ $folders = append $folders (print "/etc/tocsin-secrets/" $file) }}{{ end }}
{{- end }}
{{- range .Values.extraVolumeMounts }}
  {{- if kindIs "map" . }}{{ $folders = append $folders (toString .mountPath | clean) }}{{ end }}
{{- end }}
{{- range $name, $text := (include "tocsin.accepted" . | fromJson).templates }}
  {{- $folders = append $folders (print "/etc/tocsin/" $name) }}
{{- end }}
{{- /* An injector, such as Vault's, is turned on by an annotation and adds its own mounts. */}}
{{- if not (regexMatch "(?i)inject|vault|secret" (toJson .Values.podAnnotations)) }}
  {{- range $value := list "alertmanager" "tocsin" }}
    {{- if not (get ($.Values.existingSecrets | default dict) $value | default dict).name }}
      {{- range regexFindAll `"\w+_file":"/[\w./-]+"` (get $.Values $value | toJson) -1 | uniq }}
        {{- $path := index (splitList `"` .) 3 | clean }}
        {{- $isMounted := false }}
        {{- range $folders }}{{ if hasPrefix (print . "/") (print $path "/") }}{{ $isMounted = true }}{{ end }}{{ end }}
        {{- if not $isMounted }}
          {{ $value }} names {{ $path }} in {{ index (splitList `"` .) 1 }}, but no volume is mounted there, so every request that needs the file will fail. Add it to extraVolumes and extraVolumeMounts.
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
