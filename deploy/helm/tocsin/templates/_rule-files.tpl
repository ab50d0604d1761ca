{{/*
A line for each file of `rules` that no pattern selects, or that has two owners. Helm replaces a list whole, so a user's
rule_files removes the default pattern. The chart does not add it again, because an upgrade would then start rules that page.
*/}}
{{- define "tocsin.unloadedRules" -}}
{{- $flags := include "tocsin.extraFlags" . | fromJson }}
{{- if not ((.Values.existingSecrets).tocsin).name }}
  {{- $config := hasKey $flags "tocsin.config" | ternary dict (.Values.tocsin | default dict) }}
  {{- $owners := dict "tocsin.rule_files" (list $config.rule_files $flags.rules) }}
  {{- if and (kindIs "map" $config.scopes) (kindIs "map" $config.scopes.teams) }}
    {{- range $name, $team := $config.scopes.teams }}
      {{- if kindIs "map" $team }}{{ $_ := set $owners (print "tocsin.scopes.teams." $name) (list $team.rule_files $team.route_files) }}{{ end }}
    {{- end }}
  {{- end }}
  {{- $folders := list "/etc/tocsin-rules" }}
  {{- range .Values.extraVolumeMounts }}
    {{- if eq (toString .name) "rules" }}{{ $folders = append $folders .mountPath }}{{ end }}
  {{- end }}

  {{- range $file, $content := .Values.rules }}
    {{- $selecting := list }}
    {{- range $owner, $lists := $owners }}
      {{- range $folders }}
        {{- if include "tocsin.selects" (list $lists (print . "/" $file | clean)) }}{{ $selecting = append $selecting $owner | uniq }}{{ end }}
      {{- end }}
    {{- end }}
    {{- if and $content (not $selecting) }}
      the file {{ quote $file }} of "rules" is not loaded: no pattern in the values selects it. Add /etc/tocsin-rules/{{ $file }} to tocsin.rule_files, or as --rules to extraArgs.
    {{- else if rest $selecting }}
      the file {{ quote $file }} of "rules" is selected by {{ join " and " $selecting }}, but can have only one owner. Narrow the patterns.
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes lists of file patterns and a path, and is not empty if one matches. Members report a list or pattern that is malformed. */}}
{{- define "tocsin.selects" -}}
{{- range first . }}
  {{- range kindIs "slice" . | ternary . list | toStrings }}
    {{- $glob := isAbs . | ternary . (print "/etc/tocsin/" .) | clean }}
    {{- $regex := regexQuoteMeta $glob | replace `\*` "[^/]*" | replace `\?` "[^/]" | replace `\[\^` "[^" | replace `\[!` "[^" | replace `\[` "[" | replace `\]` "]" }}
    {{- if regexMatch (print "^" $regex "$") (last $) }}true{{ end }}
  {{- end }}
{{- end }}
{{- end }}
