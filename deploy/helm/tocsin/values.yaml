# Clients need one address, the Service RELEASE-web. Any member accepts any alert or sample and replicates it.
#   remote write  http://RELEASE-web:9093/api/v1/write
#   OTLP          http://RELEASE-web:9093/api/v1/otlp/v1/metrics

# Fail, and do not only warn, if a value is unknown or has no effect.
strictValues: false

# Three members tolerate the loss of one.
replicas: 3
# How long a rollout waits after each pod is ready. Default: 0, or 30 with storage.emptyDir.
minReadySeconds: null

# Replaces the release's name in the names of objects. It cannot change after the install.
fullnameOverride: ""
# `helm template` and Argo CD ignore fullnameOverride without this. It confirms that the release has no members under another name.
fullnameConfirmed: false

image:
  repository: tocsin
  tag: ""                 # default: the chart's appVersion
  pullPolicy: IfNotPresent
imagePullSecrets: []

# The contents of alertmanager.yml, stored in a Secret. This route groups by alertname; give your own a `group_by`.
alertmanager:
  route:
    receiver: default
  receivers:
    - name: default

# Notification templates by file name, in /etc/tocsin. They are added to `templates` of the value above.
templates: {}             # slack.tmpl: '{{ define "title" }}...{{ end }}'

# Members copy valid configuration files, with any secrets in them, to their volumes.
# While the files are invalid, they start with that copy and raise TocsinConfigInvalid.
keepLastValidConfig: true

# The contents of tocsin.yml. The files of `rules` are in /etc/tocsin-rules, so keep this pattern in a list of your own.
tocsin:
  rule_files: [/etc/tocsin-rules/*]

# The contents of web.yml: TLS and authentication. With it, probes use a separate port.
webConfig: {}
# How clients connect. Default: https if webConfig has TLS. Set it if an existing Secret turns TLS on.
scheme: ""

# Secrets that replace the three files above. Each is mounted whole, so the file can refer to other keys by relative path.
existingSecrets:
  alertmanager: {name: "", key: alertmanager.yml}
  tocsin: {name: "", key: tocsin.yml}
  web: {name: "", key: web.yml}

# Rule files by name, as YAML or as text:  example.yml: {groups: [...]}
rules: {}

# Loads PrometheusRule objects through a sidecar. Needs their CRD, but not the operator.
prometheusRules:
  enabled: false
  selector: ""            # as in kubectl, such as "team=platform,tier in (a,b)"; empty selects all
  namespaces: []          # default: the release's namespace
  allNamespaces: false
  # These two also apply to AlertmanagerConfig objects, which the same sidecar reads.
  interval: 30s           # how often it reads Secrets and namespaces again; changed objects apply at once
  resources:
    requests: {cpu: 10m, memory: 128Mi}
    limits: {memory: 256Mi}

# The following values have the Prometheus Operator's names and meanings. A selector has matchLabels and matchExpressions,
# and {} selects everything. Without a namespace selector or a list, only the release's namespace is read.
ruleSelector: null                          # instead of prometheusRules.enabled and .selector
ruleNamespaceSelector: null
# Confines each PrometheusRule to the series in which this label is its namespace. It is also the default of tocsin.scopes.label.
enforcedNamespaceLabel: ""
excludedFromEnforcement: []                 # - {namespace: monitoring, name: cluster-rules}; without a name, all of the namespace

# Loads AlertmanagerConfig objects, and makes `namespace` the default of tocsin.scopes.label.
alertmanagerConfigSelector: null
alertmanagerConfigNamespaceSelector: null   # without the list below, the sidecar may read every Secret of the cluster
alertmanagerConfigMatcherStrategy:
  type: OnNamespace                         # or OnNamespaceExceptForAlertmanagerNamespace, or None
alertmanagerConfiguration:
  name: ""                                  # an object in the release's namespace that replaces the routing of `alertmanager`
# Not in the Operator: reads only these namespaces, with a Role in each.
alertmanagerConfigNamespaces: []

otlp:
  enabled: true

# The URL for links and OIDC redirects. Its path is the default route prefix. Default: the URL of the Ingress.
externalUrl: ""           # such as https://mon.example.org/tocsin
routePrefix: ""           # "/" if a proxy strips the path

# The Prometheus that sends alerts, or both of an HA pair. Messages and the console draw graphs from its samples.
prometheusUrls: []        # such as [http://prometheus.monitoring:9090]

# The other sites whose pages may call the API from a browser, as an anchored regular expression of origins.
# Without a login, also list the addresses other than externalUrl under which browsers open Tocsin.
corsOrigin: null          # such as 'https://karma\.example\.org'

# An Ingress or a LoadBalancer needs a login in webConfig. Set this instead if a proxy in front of Tocsin asks for one.
proxyHasLogin: false

# The Service RELEASE-web.
service:
  type: ClusterIP         # or NodePort, or LoadBalancer
  nodePort: null
  loadBalancerSourceRanges: []
  annotations: {}
  labels: {}

ingress:
  enabled: false
  host: ""                # default: the host of externalUrl
  className: ""
  annotations: {}
  tlsSecretName: ""

serviceMonitor:
  enabled: false
  labels: {}              # for Prometheus's serviceMonitorSelector
  endpoint: {}            # more fields, such as interval, authorization or tlsConfig

# Restricts the cluster port to members. Outgoing traffic is not restricted.
networkPolicy:
  enabled: false
  from: []                # who may use the HTTP port, as NetworkPolicy peers; empty allows all

cluster:
  # An existing Secret whose key `secret` authenticates members. Set it with `helm template` and Argo CD,
  # which cannot look up a generated secret.
  secretName: ""
  # A second Secret that members accept during a rotation.
  additionalSecretName: ""
  # Without secretName: `auto` generates a secret on `helm install`, `true` also in a rendering, and `false` never.
  # An install without authentication stays so when upgraded.
  generateSecret: auto

# How often members check their files. Kubernetes takes up to a minute more to update a mounted file.
reloadInterval: 15s

storage:
  size: 10Gi
  className: ""           # default: the cluster's default class; "-" for a volume without a class
  # The size at which the oldest samples are deleted, such as 20Gi; 0 for no limit. Default: 60% of the volume.
  samplesRetentionSize: ""
  # true, or fields such as {sizeLimit: 2Gi}, for no persistent volumes. Everything is lost if all pods are deleted at once.
  # false and {enabled: false} keep the volumes. The choice cannot change after the install.
  emptyDir: null

# A CronJob that writes archives to the claim RELEASE-backups, which `helm uninstall` keeps.
backup:
  enabled: false
  schedule: "17 3 * * *"
  keep: 7                 # the volume needs room for one more
  samples: null           # default: only the newest archive has them; true for all archives, false for none
  size: 10Gi              # needs room for twice the samples of a member
  className: ""
  existingClaim: ""       # instead of the chart's claim
  httpConfigSecret: ""    # with TLS or authentication: a Secret with http.yml, as for --http.config.file, and its files
  podAnnotations: {}      # such as {sidecar.istio.io/inject: "false"}; those of the members do not apply
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 256Mi}

# How long a terminating member keeps serving, until the Service has removed it. Set 0 before Kubernetes 1.30.
preStopSeconds: 5

resources:
  requests: {cpu: 100m, memory: 512Mi}
  limits: {memory: 1Gi}

# A flag here replaces the chart's, unless it may be repeated.
extraArgs: []
javaOptions: ""
extraEnv: []              # - {name: HTTPS_PROXY, value: "http://proxy:3128"}
extraEnvFrom: []          # - secretRef: {name: aws}
extraContainers: []
extraInitContainers: []
# For files that the configuration refers to: credentials, certificates.
extraVolumes: []          # - {name: slack, secret: {secretName: slack}}
extraVolumeMounts: []     # - {name: slack, mountPath: /etc/slack, readOnly: true}

podAnnotations: {}
podLabels: {}
priorityClassName: ""
runtimeClassName: ""
schedulerName: ""
terminationGracePeriodSeconds: 60
dnsPolicy: ""
dnsConfig: {}
hostAliases: []

nodeSelector: {}
tolerations: []
# Members prefer different nodes, unless this has a podAntiAffinity of its own.
affinity: {}
# A constraint without a labelSelector applies to the members. An empty list turns the spreading off.
topologySpreadConstraints:
  - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway}

# Each field replaces the chart's, and null removes it. The group and fsGroup follow runAsUser, which is 65534.
podSecurityContext: {}
# The same for the chart's containers, which have a read-only root and no capabilities.
containerSecurityContext: {}
# Leaves the user and groups to OpenShift. `auto` does so if the cluster has OpenShift's API.
openShift: auto

# Pods get no API token from it. It is also created if it has annotations, or for the sidecar, unless it has a name.
serviceAccount:
  create: false
  name: ""                # default: the release's name if it is created
  annotations: {}         # such as eks.amazonaws.com/role-arn, for SNS
