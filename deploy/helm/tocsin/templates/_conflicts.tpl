{{/* A line for each value that contradicts another, or what the chart sets. Flags and variables may hold secrets, so only their names appear. */}}
{{- define "tocsin.conflicts" -}}
{{- include "tocsin.flagConflicts" . }}
{{- include "tocsin.podConflicts" . }}

{{- $flags := include "tocsin.extraFlags" . | fromJson }}
{{- if and .Values.scheme (not ((.Values.existingSecrets).web).name) (not (hasKey $flags "web.config.file")) }}
  {{- $served := empty (.Values.webConfig).tls_server_config | ternary "http" "https" }}
  {{- if ne .Values.scheme $served }}
    the value "scheme" is {{ .Values.scheme }}, but members serve {{ $served }}. Only webConfig.tls_server_config turns TLS on.
  {{- end }}
{{- end }}
{{- if and .Values.cluster.additionalSecretName (not (include "tocsin.meshSecret" .)) (not (hasKey $flags "cluster.secret-file")) }}
  the value "cluster.additionalSecretName" needs cluster.secretName, or members will not start.
{{- end }}
{{- range .Values.excludedFromEnforcement }}
  {{- if ne (.resource | default "prometheusrules") "prometheusrules" }}
    the entry of "excludedFromEnforcement" for {{ quote .resource }} has no effect: its resource must be prometheusrules.
  {{- end }}
{{- end }}
{{- $service := (include "tocsin.accepted" . | fromJson).service }}
{{- range $path, $labels := dict "podLabels" .Values.podLabels "service.labels" ($service).labels }}
  {{- range $name, $own := include "tocsin.labels" $ | fromYaml }}
    {{- if ne (get ($labels | default dict) $name | default $own | toString) $own }}
      the label {{ $name }} in {{ quote $path }} has no effect: the chart sets it.
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "tocsin.flagConflicts" -}}
{{- $flags := include "tocsin.extraFlags" . | fromJson }}
{{- range $name, $values := $flags }}
  {{- if and (rest $values) (not (include "tocsin.isRepeatable" $name)) }}
    extraArgs repeats --{{ $name }}, which takes only one value.
  {{- end }}
{{- end }}

{{- $ports := dict "web.listen-address" 9093 }}
{{- if include "tocsin.clustered" . }}{{ $_ := set $ports "cluster.listen-address" 9094 }}{{ end }}
{{- if include "tocsin.secured" . }}{{ $_ := set $ports "web.probe-listen-address" 9095 }}{{ end }}
{{- range $name, $port := $ports }}
  {{- /* A proxy in the pod may have taken the port over. */}}
  {{- $served := regexMatch (printf `"containerPort":%d\b` $port) (toJson $.Values.extraContainers) }}
  {{- range get $flags $name | default (list (print ":" $port)) }}
    {{- if and (hasSuffix (print ":" $port) .) (not (regexMatch `^(localhost|127\.|\[::1])` .)) }}{{ $served = true }}{{ end }}
  {{- end }}
  {{- if not $served }}
    --{{ $name }} in extraArgs does not listen on port {{ $port }} of the pod, which the chart's Services or probes use.
  {{- end }}
{{- end }}

{{- if gt (int .Values.replicas) 1 }}
  {{- if not (include "tocsin.clustered" .) }}
    the empty --cluster.listen-address in extraArgs turns clustering off, so members share no alerts or silences. Remove it, or set replicas=1.
  {{- end }}
  {{- range $name, $values := pick $flags "cluster.peer-name" "cluster.advertise-address" }}
    {{- if and (last $values) (not (regexMatch `\$\(|^:` (last $values))) }}
      --{{ $name }} in extraArgs is the same for all members. Remove it, or use a variable of the pod.
    {{- end }}
  {{- end }}
{{- end }}
{{- if and .Values.cluster.secretName (include "tocsin.flag" (list . "cluster.tls-config" "")) }}
  members will not start with both cluster.secretName and --cluster.tls-config in extraArgs. Remove one.
{{- end }}

{{- $data := print (include "tocsin.flag" (list . "storage.path" "/data") | clean) "/" }}
{{- if not (hasPrefix "/data/" $data) }}
  --storage.path in extraArgs is outside /data, so members do not use the volume of "storage".
{{- end }}
{{- end }}

{{- define "tocsin.podConflicts" -}}
{{- /* Both entries stay in the pod, because a patch that removes one of two variables with the same name removes both. */}}
{{- $setBy := dict "POD_IP" "the chart" "TOCSIN_NAMESPACE" "the chart" }}
{{- if .Values.javaOptions }}{{ $_ := set $setBy "TOCSIN_JAVA_OPTS" "javaOptions" }}{{ end }}
{{- range $variable := .Values.extraEnv }}
  {{- with get $setBy (toString .name) }}
    extraEnv repeats {{ $variable.name }}, which {{ . }} sets. Only the last one counts, and server-side apply refuses the pair.
  {{- end }}
  {{- $_ := set $setBy (toString .name) "an earlier entry" }}
{{- end }}
{{- range .Values.extraVolumes }}
  {{- if has .name (list "data" "config" "rules") }}
    the volume {{ quote .name }} in extraVolumes cannot replace the chart's. Give it another name.
  {{- end }}
{{- end }}
{{- $grace := hasKey .Values "terminationGracePeriodSeconds" | ternary .Values.terminationGracePeriodSeconds 60 | int }}
{{- if and (int .Values.preStopSeconds) (ge (int .Values.preStopSeconds) $grace) }}
  preStopSeconds uses up terminationGracePeriodSeconds, so members have no time to shut down.
{{- end }}
{{- end }}
