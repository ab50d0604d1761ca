# Values for kube-prometheus-stack: the Operator runs Tocsin's image in place of Alertmanager's.
# See docs/tutorials/kube-prometheus-stack.md.
alertmanager:
  alertmanagerSpec:
    image:
      registry: registry.example
      repository: tocsin
      tag: 0.6.0
    # The Alertmanager that Tocsin is compatible with. The Operator drops the keys that this version lacks.
    version: v0.34.0
    resources:
      requests: {cpu: 100m, memory: 512Mi}
      limits: {memory: 1Gi}
    additionalArgs:
      - {name: tocsin.config, value: /etc/alertmanager/config/tocsin.yml}
      - {name: config.keep-last-valid}
  # The Operator mounts these files unchanged, and reloads when they change.
  templateFiles:
    tocsin.yml: |
      {}
