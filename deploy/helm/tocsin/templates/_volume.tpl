{{/* The data volume's emptyDir as JSON, or nothing if members have claims. */}}
{{- define "tocsin.emptyDir" -}}
{{ (include "tocsin.volume" . | fromJson).emptyDir }}
{{- end }}

{{/*
JSON with that `emptyDir`, and a `warning` if the values ask for the other kind of volume. Kubernetes refuses to add or remove
a StatefulSet's claims, so the installed kind stays. Charts up to 0.4.0 ignored storage.emptyDir, and 0.5.0 took {enabled: false} for true.
*/}}
{{- define "tocsin.volume" -}}
{{- if not .tocsinVolume }}
  {{- $value := get (include "tocsin.accepted" . | fromJson) "storage.emptyDir" }}
  {{- $fields := kindIs "map" $value | ternary $value (dict "enabled" $value) }}
  {{- $wanted := eq (dig "enabled" true $fields | toString) "true" }}
  {{- $used := $wanted }}
  {{- if .Release.IsUpgrade }}
    {{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "tocsin.name" .) }}{{ $used = empty .spec.volumeClaimTemplates }}{{ end }}
  {{- end }}
  {{- $volume := dict "emptyDir" (ternary (pick $fields "medium" "sizeLimit" | toJson) "" $used) }}
  {{- if ne $used $wanted }}
    {{- $_ := set $volume "warning" (printf "members keep their %s volumes, because a StatefulSet cannot change them. Set storage.emptyDir=%t, or replace the StatefulSet; see /manual/project/deploy/index.html#without-persistent-volumes on any member." (ternary "emptyDir" "persistent" $used) $used) }}
  {{- end }}
  {{- $_ := set . "tocsinVolume" $volume }}
{{- end }}
{{- toJson .tocsinVolume }}
{{- end }}
