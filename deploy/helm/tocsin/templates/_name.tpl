{{/* The name of the StatefulSet, and the prefix of the other objects. */}}
{{- define "tocsin.name" -}}
{{ (include "tocsin.naming" . | fromJson).name }}
{{- end }}

{{/*
JSON with the `name`, and a `warning` if the values ask for another. Volumes are found by name, so the installed one stays.
Charts up to 0.4.0 ignored fullnameOverride, so it may be in the values by accident.
The result is kept in the context, because every object needs it and each lookup is a request.
*/}}
{{- define "tocsin.naming" -}}
{{- if not .tocsinNaming }}
  {{- $accepted := include "tocsin.accepted" . | fromJson }}
  {{- $wanted := $accepted.fullnameOverride | default .Release.Name }}
  {{- $name := $wanted }}
  {{- $warning := "" }}
  {{- if and (ne $wanted .Release.Name) (not $accepted.fullnameConfirmed) (not (include "tocsin.seesCluster" .)) }}
    {{- $name = .Release.Name }}
    {{- $warning = printf "the value \"fullnameOverride\" has no effect: the chart cannot see what is installed, and renamed members would get empty volumes. If the StatefulSet %s exists, remove the value. Otherwise set fullnameConfirmed=true before you apply this." $name }}
  {{- end }}
  {{- if and .Release.IsUpgrade (not (lookup "apps/v1" "StatefulSet" .Release.Namespace $name)) }}
    {{- with include "tocsin.installedName" . }}
      {{- $name = . }}
      {{- $warning = printf "the StatefulSet keeps its name, because as %s its members would start with empty volumes. Set fullnameOverride=%s" $wanted . }}
    {{- end }}
  {{- end }}
  {{- $_ := set . "tocsinNaming" (dict "name" $name "warning" (eq $name $wanted | ternary "" $warning)) }}
{{- end }}
{{- toJson .tocsinNaming }}
{{- end }}

{{/* The Services remain while a StatefulSet is replaced to grow its volumes. The headless one has its name. */}}
{{- define "tocsin.installedName" -}}
{{- $selector := include "tocsin.selector" . | fromYaml }}
{{- $name := "" }}
{{- range (lookup "v1" "Service" .Release.Namespace "").items }}
  {{- if and (deepEqual .spec.selector $selector) (eq (toString .spec.clusterIP) "None") (eq (dig "annotations" "meta.helm.sh/release-name" "" .metadata) $.Release.Name) }}
    {{- $name = .metadata.name }}
  {{- end }}
{{- end }}
{{- $name }}
{{- end }}
