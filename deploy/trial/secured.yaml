# Turns on the chart's optional features, with TLS and authentication from an existing Secret.
scheme: https
existingSecrets:
  web: {name: web}
ingress: {enabled: true, host: tocsin.example.org, tlsSecretName: web}
networkPolicy: {enabled: true}
serviceMonitor:
  enabled: true
  endpoint:
    authorization: {credentials: {name: web, key: token}}
prometheusRules: {enabled: true, selector: "team in (a,b)", interval: 2s}
reloadInterval: 2s
extraEnv: [{name: TZ, value: UTC}]
backup: {enabled: true, httpConfigSecret: web}
