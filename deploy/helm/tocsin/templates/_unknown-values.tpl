{{/*
A line for each value that the chart does not read. The schema cannot reject them, because earlier versions accepted them.
`global` and `enabled` come from a parent chart.
*/}}
{{- define "tocsin.unknownValues" -}}
{{- $known := dict
  "image" (list "repository" "tag" "pullPolicy")
  "cluster" (list "secretName" "additionalSecretName" "generateSecret")
  "storage" (list "size" "className" "samplesRetentionSize" "emptyDir")
  "service" (list "type" "nodePort" "loadBalancerSourceRanges" "annotations" "labels")
  "backup" (list "enabled" "schedule" "keep" "samples" "size" "className" "existingClaim" "httpConfigSecret" "podAnnotations" "resources")
  "serviceAccount" (list "create" "name" "annotations") }}
{{- $others := list
  "global" "enabled" "replicas" "imagePullSecrets" "alertmanager" "tocsin" "webConfig" "scheme" "existingSecrets" "rules"
  "prometheusRules" "otlp" "externalUrl" "routePrefix" "ingress" "serviceMonitor" "networkPolicy" "reloadInterval"
  "preStopSeconds" "resources" "extraArgs" "javaOptions" "extraEnv" "extraEnvFrom" "extraContainers" "extraInitContainers"
  "extraVolumes" "extraVolumeMounts" "podAnnotations" "podLabels" "priorityClassName" "runtimeClassName" "schedulerName"
  "terminationGracePeriodSeconds" "dnsPolicy" "dnsConfig" "hostAliases" "nodeSelector" "tolerations" "affinity"
  "topologySpreadConstraints" "podSecurityContext" "containerSecurityContext" "openShift" "ruleSelector" "ruleNamespaceSelector"
  "enforcedNamespaceLabel" "excludedFromEnforcement" "alertmanagerConfigSelector" "alertmanagerConfigNamespaceSelector"
  "alertmanagerConfigNamespaces" "alertmanagerConfigMatcherStrategy" "alertmanagerConfiguration"
  "fullnameOverride" "fullnameConfirmed" "minReadySeconds" "templates" "keepLastValidConfig" "strictValues" "corsOrigin" "prometheusUrls"
  "proxyHasLogin" }}
{{- $unknown := list }}
{{- range $key, $value := .Values }}
  {{- if hasKey $known $key }}
    {{- range $field, $_ := kindIs "map" $value | ternary $value dict }}
      {{- if not (has $field (get $known $key)) }}{{ $unknown = append $unknown (printf "%s.%s" $key $field) }}{{ end }}
    {{- end }}
  {{- else if not (has $key $others) }}{{ $unknown = append $unknown $key }}
  {{- end }}
{{- end }}
{{- if kindIs "map" .Values.storage.emptyDir }}
  {{- range $field, $_ := omit .Values.storage.emptyDir "enabled" "medium" "sizeLimit" }}{{ $unknown = append $unknown (print "storage.emptyDir." $field) }}{{ end }}
{{- end }}
{{- range $unknown }}
# WARNING: the value {{ quote . }} is unknown and has no effect. See values.yaml for the names.
{{- end }}
{{- end }}
