{{/* A Kubernetes quantity in bytes. */}}
{{- define "tocsin.bytes" -}}
{{- $number := regexFind "^[0-9.]+([eE][+]?[0-9]+)?" (toString .) }}
{{- $units := dict "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 0x400 "Mi" 0x100000 "Gi" 0x40000000 "Ti" 0x10000000000 "Pi" 0x4000000000000 }}
{{- $unit := get $units (trimPrefix $number (toString .)) }}
{{- if not (and $number $unit) }}{{ fail (printf "storage: expected a size such as 10Gi, got %v" .) }}{{ end }}
{{- mulf $number $unit | int64 }}
{{- end }}

{{/* A StatefulSet's claim template cannot change, so volumes that were expanded are larger than storage.size. */}}
{{- define "tocsin.volumeBytes" -}}
{{- $size := .Values.storage.size }}
{{- if include "tocsin.emptyDir" . }}
  {{- $size = (include "tocsin.emptyDir" . | fromJson).sizeLimit | default $size }}
{{- else if .Release.IsUpgrade }}
  {{- $claim := lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-0" (include "tocsin.name" .)) }}
  {{- $size = (($claim.status).capacity).storage | default $size }}
{{- end }}
{{- include "tocsin.bytes" $size }}
{{- end }}

{{/*
Sample blocks get 60% of the volume, and the history a tenth but at most its default of 1 GiB.
The rest is for the write-ahead log, compactions, replicated state and remote write queues.
*/}}
{{- define "tocsin.retentionArgs" -}}
{{- $volume := include "tocsin.volumeBytes" . | int64 }}
{{- $samples := div (mul $volume 6) 10 }}
{{- $own := .Values.storage.samplesRetentionSize }}
{{- $replaced := include "tocsin.flag" (list . "storage.samples.retention-size" "") }}
{{- if not (or $replaced (kindIs "invalid" $own) (eq (toString $own) "")) }}{{ $samples = include "tocsin.bytes" $own }}{{ end }}
{{- $args := list (printf "--storage.samples.retention-size=%v" $samples) }}
{{- $history := max (div $volume 10) 0x100000 }}
{{- if lt $history 0x40000000 }}
  {{- $args = append $args (printf "--storage.history.retention-size=%v" $history) }}
{{- end }}
{{- toJson $args }}
{{- end }}
