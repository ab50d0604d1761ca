{{/*
The root route's group_by. Charts up to 0.3.0 added [alertname] to every route that had none, and later ones only to the default route.
A change regroups all alerts and notifies them again, so an upgrade keeps what a chart has added.
*/}}

{{- define "tocsin.isDefaultRoute" -}}
{{- if deepEqual . (dict "receiver" "default") }}true{{ end }}
{{- end }}

{{/*
Where the grouping comes from:
  values     the route has a group_by, which may be empty
  default    it is the route of values.yaml, where a group_by would be merged into users' routes
  installed  a chart added [alertname] to the installed route
  none       it did not, nothing is installed, or Helm cannot read the cluster
*/}}
{{- define "tocsin.grouping" -}}
{{- $route := (.Values.alertmanager).route }}
{{- if or (not (kindIs "map" $route)) (hasKey $route "group_by") }}values
{{- else if include "tocsin.isDefaultRoute" $route }}default
{{- else if not .Release.IsUpgrade }}none
{{- else }}
  {{- $secret := lookup "v1" "Secret" .Release.Namespace (printf "%s-config" (include "tocsin.name" .)) }}
  {{- $installed := (dig "data" "alertmanager.yml" "" $secret | b64dec | fromYaml).route }}
  {{- if not (kindIs "map" $installed) }}{{ $installed = dict }}{{ end }}
  {{- /* Otherwise the group_by was in the user's values, and has been removed on purpose. */}}
  {{- $byChart := or
    (dig "metadata" "labels" "app.kubernetes.io/version" "" $secret | regexMatch "^0\\.[123]\\.")
    (dig "metadata" "annotations" "tocsin/kept-grouping" "" $secret)
    (include "tocsin.isDefaultRoute" (omit $installed "group_by")) }}
  {{- if and $byChart (deepEqual $installed.group_by (list "alertname")) }}installed{{ else }}none{{ end }}
{{- end }}
{{- end }}

{{/* As comments. It is empty if the routes come from elsewhere. */}}
{{- define "tocsin.groupingWarning" -}}
{{- if not (or ((.Values.existingSecrets).alertmanager).name (.Values.alertmanagerConfiguration).name) }}
{{- $grouping := include "tocsin.grouping" . }}
{{- if eq $grouping "installed" }}
# NOTE: alertmanager.route has no group_by, so the installed grouping by alertname is kept.
# Add `group_by: [alertname]` to it, or a new install with these values will put all its alerts into one group.
{{- else if eq $grouping "none" }}
# WARNING: alertmanager.route has no group_by, so all its alerts form one group. Charts up to 0.3.0 grouped them by alertname.
# Add `group_by: [alertname]` to it for that grouping, or `group_by: []` if you want one group.
{{- end }}
{{- end }}
{{- end }}
