# Every chart value, each with a marker that must appear in the rendered manifests.
replicas: 77001
image:
  repository: m77002
  tag: m77003
  pullPolicy: m77004
imagePullSecrets: [{name: m77005}]
alertmanager: {route: {receiver: m77006}}
tocsin: {external_labels: {site: m77007}}
rules: {example.yml: {groups: [{name: m77008}]}}
externalUrl: https://m77009.example.org
routePrefix: /m77010
extraVolumes: [{name: m77011}]
extraVolumeMounts: [{name: m77012}]
reloadInterval: 77013s
cluster:
  secretName: m77014
storage:
  size: 77015Mi
  className: m77016
preStopSeconds: 77017
resources: {limits: {memory: 77018Mi}}
extraArgs: [--alerts.limit=77019]
javaOptions: -Xmx77020m
podAnnotations: {note: m77021}
nodeSelector: {pool: m77022}
tolerations: [{key: m77023}]
