# Every chart value, by its path. A five-digit marker must appear in the rendered manifests.
# A value that cannot hold one must change them, or be needed to render them. Each document is rendered separately.
replicas: 77001
image.repository: m77002
image.tag: m77003
image.pullPolicy: m77004
imagePullSecrets: [{name: m77005}]
alertmanager: {route: {receiver: m77006}}
tocsin: {external_labels: {site: m77007}}
rules: {example.yml: {groups: [{name: m77008}]}}
externalUrl: https://m77009.example.org
routePrefix: /m77010
extraVolumes: [{name: m77011}]
extraVolumeMounts: [{name: m77012}]
reloadInterval: 77013s
cluster.secretName: m77014
storage.size: 77015Mi
storage.className: m77016
preStopSeconds: 77017
resources: {limits: {memory: 77018Mi}}
extraArgs: [--alerts.limit=77019]
javaOptions: -Xmx77020m
podAnnotations: {note: m77021}
nodeSelector: {pool: m77022}
tolerations: [{key: m77023}]
webConfig: {basic_auth_users: {m77024: hash}}
cluster.additionalSecretName: m77025
extraEnv: [{name: m77026}]
extraEnvFrom: [{secretRef: {name: m77027}}]
extraContainers: [{name: m77028}]
extraInitContainers: [{name: m77029}]
prometheusRules.enabled: true
prometheusRules.selector: team=m77030
prometheusRules.namespaces: [m77031]
prometheusRules.interval: 77032s
prometheusRules.resources: {limits: {memory: 77033Mi}}
ingress.enabled: true
proxyHasLogin: true
ingress.host: m77034.example.org
ingress.className: m77035
ingress.annotations: {note: m77036}
ingress.tlsSecretName: m77037
serviceMonitor.enabled: true
serviceMonitor.labels: {team: m77038}
serviceMonitor.endpoint: {interval: 77039s}
networkPolicy.enabled: true
networkPolicy.from: [{podSelector: {matchLabels: {app: m77040}}}]
scheme: https
otlp.enabled: false
---
existingSecrets.alertmanager.name: m77041
existingSecrets.alertmanager.key: m77042
existingSecrets.tocsin.name: m77043
existingSecrets.tocsin.key: m77044
existingSecrets.web.name: m77045
existingSecrets.web.key: m77046
prometheusRules.enabled: true
prometheusRules.allNamespaces: true
---
ruleSelector: {matchLabels: {team: m77047}}
ruleNamespaceSelector: {matchLabels: {team: m77048}}
enforcedNamespaceLabel: m77049
excludedFromEnforcement: [{namespace: m77050}]
alertmanagerConfigSelector: {matchLabels: {team: m77051}}
alertmanagerConfigNamespaceSelector: {matchLabels: {team: m77052}}
alertmanagerConfigMatcherStrategy.type: None
alertmanagerConfiguration.name: m77053
alertmanagerConfigNamespaces: [m77054]
storage.samplesRetentionSize: 77055
podLabels: {team: m77056}
priorityClassName: m77057
runtimeClassName: m77058
schedulerName: m77059
terminationGracePeriodSeconds: 77060
dnsPolicy: m77061
dnsConfig: {searches: [m77062]}
hostAliases: [{ip: 192.0.2.1, hostnames: [m77063]}]
affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 77064}]}}
topologySpreadConstraints: [{topologyKey: m77065}]
podSecurityContext: {supplementalGroups: [77066]}
containerSecurityContext: {runAsGroup: 77067}
openShift: true
serviceAccount.name: m77068
---
serviceAccount.create: true
---
serviceAccount.annotations: {note: m77069}
---
minReadySeconds: 77070
templates: {a.tmpl: m77071}
keepLastValidConfig: false
storage.emptyDir: {sizeLimit: 77072Mi}
service.type: LoadBalancer
proxyHasLogin: true
service.annotations: {note: m77073}
service.labels: {team: m77074}
backup.enabled: true
backup.schedule: m77075
backup.keep: 77076
backup.samples: true
backup.size: 77077Mi
backup.className: m77078
backup.httpConfigSecret: m77079
backup.resources: {limits: {memory: 77080Mi}}
---
backup.enabled: true
backup.existingClaim: m77081
service.type: LoadBalancer
proxyHasLogin: true
service.nodePort: 30082
service.loadBalancerSourceRanges: [m77083]
fullnameOverride: m77084
fullnameConfirmed: true
---
corsOrigin: m77085
prometheusUrls: [http://m77087]
backup.enabled: true
backup.podAnnotations: {note: m77086}
---
# These render only without strictValues, because a port needs service.type.
strictValues: true
service.nodePort: 30082
---
# Alone, because the random secret makes every rendering differ.
cluster.generateSecret: true
