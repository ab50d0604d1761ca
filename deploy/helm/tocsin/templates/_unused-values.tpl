{{/* A line for each value that is set, but needs another or is replaced by one. */}}
{{- define "tocsin.unusedValues" -}}
{{- $flags := include "tocsin.extraFlags" . | fromJson }}
{{- $backup := (include "tocsin.accepted" . | fromJson).backup | default dict }}
{{- $emptyDir := include "tocsin.emptyDir" . }}

{{- /* Each row has a condition, the reason, and the values that have no effect under that condition. */}}
{{- $rows := list
  (list (not (.Values.ingress).enabled) "it needs ingress.enabled" "ingress.host" "ingress.className" "ingress.annotations" "ingress.tlsSecretName")
  (list (not (.Values.serviceMonitor).enabled) "it needs serviceMonitor.enabled" "serviceMonitor.labels" "serviceMonitor.endpoint")
  (list (not (.Values.networkPolicy).enabled) "it needs networkPolicy.enabled" "networkPolicy.from")
  (list (not $backup.enabled) "it needs backup.enabled" "backup.schedule" "backup.keep" "backup.samples" "backup.size" "backup.className"
    "backup.existingClaim" "backup.httpConfigSecret" "backup.podAnnotations" "backup.resources")
  (list $backup.existingClaim "backup.existingClaim replaces the chart's claim" "backup.size" "backup.className")
  (list $emptyDir "with storage.emptyDir, members have no claims" "storage.className")
  (list (contains "sizeLimit" $emptyDir) "storage.emptyDir.sizeLimit replaces it" "storage.size")
  (list (not $emptyDir) "members have persistent volumes" "storage.emptyDir.medium" "storage.emptyDir.sizeLimit")
  (list (not (include "tocsin.syncsRules" .)) "it needs prometheusRules.enabled or ruleSelector"
    "prometheusRules.selector" "prometheusRules.namespaces" "prometheusRules.allNamespaces" "ruleNamespaceSelector" "excludedFromEnforcement")
  (list (not (include "tocsin.syncs" .)) "it needs prometheusRules.enabled, ruleSelector or alertmanagerConfigSelector" "prometheusRules.interval" "prometheusRules.resources")
  (list (not .Values.enforcedNamespaceLabel) "it needs enforcedNamespaceLabel" "excludedFromEnforcement")
  (list (not (kindIs "map" .Values.alertmanagerConfigSelector)) "it needs alertmanagerConfigSelector"
    "alertmanagerConfigNamespaceSelector" "alertmanagerConfigNamespaces" "alertmanagerConfigMatcherStrategy.type")
  (list (not (include "tocsin.createsServiceAccount" .)) "with serviceAccount.name, it needs serviceAccount.create" "serviceAccount.annotations")
  (list (ne (include "tocsin.flag" (list . "web.enable-otlp-receiver" (.Values.otlp).enabled)) "true") "it needs otlp.enabled" "tocsin.otlp")
  (list (not .Values.fullnameOverride) "it needs fullnameOverride" "fullnameConfirmed")
  (list .Values.cluster.secretName "cluster.secretName replaces the generated Secret" "cluster.generateSecret")
  (list (not (include "tocsin.clustered" .)) "extraArgs turns clustering off" "cluster.secretName" "cluster.additionalSecretName" "cluster.generateSecret") }}

{{- range $file, $value := dict "alertmanager" "alertmanager" "tocsin" "tocsin" "web" "webConfig" }}
  {{- $secret := print "existingSecrets." $file }}
  {{- $name := (get ($.Values.existingSecrets | default dict) $file | default dict).name }}
  {{- $rows = append $rows (list $name (print $secret " replaces it") $value) }}
  {{- $rows = append $rows (list (not $name) (print "it needs " $secret ".name") (print $secret ".key")) }}
{{- end }}

{{- range $flag, $paths := dict
  "config.file" (list "alertmanager" "templates" "existingSecrets.alertmanager.name")
  "tocsin.config" (list "tocsin" "existingSecrets.tocsin.name")
  "web.config.file" (list "webConfig" "existingSecrets.web.name")
  "config.auto-reload-interval" (list "reloadInterval")
  "config.keep-last-valid" (list "keepLastValidConfig")
  "storage.samples.retention-size" (list "storage.samplesRetentionSize")
  "cluster.secret-file" (list "cluster.secretName" "cluster.generateSecret")
  "cluster.tls-config" (list "cluster.generateSecret")
  "web.enable-otlp-receiver" (list "otlp.enabled")
  "web.external-url" (list "externalUrl")
  "web.route-prefix" (list "routePrefix") }}
  {{- $rows = append $rows (concat (list (hasKey $flags $flag) (printf "--%s in extraArgs replaces it" $flag)) $paths) }}
{{- end }}

{{- range $row := $rows }}
  {{- range $path := slice $row 2 }}
    {{- if and (first $row) (include "tocsin.isSet" (list $.Values $path)) }}
      the value {{ quote $path }} has no effect: {{ index $row 1 }}.
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/*
Takes the values and a path, and is not empty if that value asks for something. Templates cannot read values.yaml,
so this lists the defaults that are not simply empty, with those of earlier charts that --reuse-values keeps.
*/}}
{{- define "tocsin.isSet" -}}
{{- $defaults := fromYaml `
alertmanager:
  - {route: {receiver: default}, receivers: [{name: default}]}
  - {route: {receiver: default, group_by: [alertname]}, receivers: [{name: default}]}
tocsin: [{rule_files: [/etc/tocsin-rules/*]}]
existingSecrets.alertmanager.key: [alertmanager.yml]
existingSecrets.tocsin.key: [tocsin.yml]
existingSecrets.web.key: [web.yml]
keepLastValidConfig: [true]
otlp.enabled: [true]
reloadInterval: [15s]
cluster.generateSecret: [auto, false]
storage.size: [10Gi]
storage.samplesRetentionSize: [""]
ruleNamespaceSelector: []
alertmanagerConfigNamespaceSelector: []
alertmanagerConfigMatcherStrategy.type: [OnNamespace]
prometheusRules.interval: [30s]
prometheusRules.resources: [{requests: {cpu: 10m, memory: 128Mi}, limits: {memory: 256Mi}}]
backup.schedule: ["17 3 * * *"]
backup.keep: [7]
backup.size: [10Gi]
backup.resources: [{requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 256Mi}}]` }}
{{- $value := first . }}
{{- range splitList "." (last .) }}{{ $value = index (kindIs "map" $value | ternary $value dict) . }}{{ end }}
{{- $unset := list "null" }}
{{- range dig (last .) (list "" false list dict) $defaults }}{{ $unset = append $unset (toJson .) }}{{ end }}
{{- if not (has (toJson $value) $unset) }}true{{ end }}
{{- end }}
