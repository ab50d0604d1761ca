{{/* Takes two maps. Each field of the second replaces the first's, and null removes it. Unlike merge, it keeps false and 0. */}}
{{- define "tocsin.override" -}}
{{- $result := first . }}
{{- range $key, $value := last . }}
  {{- if kindIs "invalid" $value }}{{ $_ := unset $result $key }}{{ else }}{{ $_ := set $result $key $value }}{{ end }}
{{- end }}
{{- toYaml $result }}
{{- end }}

{{/* The chart's own labels win, because the StatefulSet and the Services select by them. */}}
{{- define "tocsin.podLabels" -}}
{{- $labels := include "tocsin.strings" (.Values.podLabels | default dict) | fromYaml }}
{{- include "tocsin.override" (list $labels (include "tocsin.labels" . | fromYaml)) }}
{{- end }}

{{/* OpenShift assigns the user and fsGroup from a range of the namespace, and rejects others. */}}
{{- define "tocsin.podSecurityContext" -}}
{{- $own := .Values.podSecurityContext | default dict }}
{{- $openShift := .Capabilities.APIVersions.Has "security.openshift.io/v1" }}
{{- if kindIs "bool" .Values.openShift }}{{ $openShift = .Values.openShift }}{{ end }}
{{- $context := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault") }}
{{- if not $openShift }}
  {{- range list "runAsUser" "runAsGroup" "fsGroup" }}{{ $_ := set $context . ($own.runAsUser | default 65534) }}{{ end }}
{{- end }}
{{- include "tocsin.override" (list $context $own) }}
{{- end }}

{{- define "tocsin.containerSecurityContext" -}}
{{- $context := dict "readOnlyRootFilesystem" true "allowPrivilegeEscalation" false "capabilities" (dict "drop" (list "ALL")) }}
{{- include "tocsin.override" (list $context .Values.containerSecurityContext) }}
{{- end }}

{{- define "tocsin.affinity" -}}
{{- $members := dict "matchLabels" (include "tocsin.selector" . | fromYaml) }}
{{- $otherNode := dict "weight" 100 "podAffinityTerm" (dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $members) }}
{{- $affinity := dict "podAntiAffinity" (dict "preferredDuringSchedulingIgnoredDuringExecution" (list $otherNode)) }}
{{- include "tocsin.override" (list $affinity .Values.affinity) }}
{{- end }}

{{- define "tocsin.topologySpreadConstraints" -}}
{{- $members := dict "matchLabels" (include "tocsin.selector" . | fromYaml) }}
{{- $constraints := list }}
{{- range .Values.topologySpreadConstraints }}
  {{- $constraints = append $constraints (include "tocsin.override" (list (dict "labelSelector" $members) .) | fromYaml) }}
{{- end }}
{{- toYaml $constraints }}
{{- end }}

{{/* Not empty if the chart creates the ServiceAccount. */}}
{{- define "tocsin.createsServiceAccount" -}}
{{- $account := .Values.serviceAccount | default dict }}
{{- if or $account.create (and (not $account.name) (or $account.annotations (include "tocsin.syncs" .))) }}true{{ end }}
{{- end }}

{{/* Empty for the namespace's default account. */}}
{{- define "tocsin.serviceAccountName" -}}
{{- (.Values.serviceAccount).name | default (empty (include "tocsin.createsServiceAccount" .) | ternary "" (include "tocsin.name" .)) }}
{{- end }}
