# Values for kube-prometheus-stack 73.1.0 or later: the Operator runs Tocsin's image in place of Alertmanager's.
# See docs/tutorials/kube-prometheus-stack.md.
alertmanager:
  alertmanagerSpec:
    image:
      registry: registry.example  # global.imageRegistry overrides it
      repository: tocsin
      tag: 0.10.0
      sha: ""                     # a digest that pins Alertmanager's image must not remain
    # The Alertmanager that Tocsin is compatible with. The Operator drops the keys that this version lacks.
    version: v0.34.0
    resources:
      requests: {cpu: 100m, memory: 512Mi}
      limits: {memory: 1Gi}
    additionalArgs:
      # This folder has the other keys of the routes' Secret. The Operator reloads when they change.
      - {name: tocsin.config, value: /etc/alertmanager/config/tocsin.yml}
      - {name: tocsin.config.optional}
      # Messages and the console draw graphs from the stack's Prometheus.
      - {name: prometheus.url, value: "http://kube-prometheus-stack-prometheus:9090"}
