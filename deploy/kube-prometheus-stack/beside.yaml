# Values for Tocsin's chart, in the namespace of a release that is named kube-prometheus-stack.
# The stack gets beside-stack.yaml. See docs/tutorials/kube-prometheus-stack.md.

# Routes and templates stay in the stack's values, whose default looks for templates in /etc/alertmanager/config.
existingSecrets:
  alertmanager: {name: alertmanager-kube-prometheus-stack-alertmanager, key: alertmanager.yaml}
extraVolumeMounts:
  - {name: existing-alertmanager, mountPath: /etc/alertmanager/config, readOnly: true}

# Messages and the console draw graphs from the stack's Prometheus.
prometheusUrls: [http://kube-prometheus-stack-prometheus:9090]

# As in the stack, all AlertmanagerConfig objects apply. Like the Operator, the sidecar may then read every Secret.
alertmanagerConfigSelector: {}
alertmanagerConfigNamespaceSelector: {}

# The stack's alerts on Alertmanager select this job and container.
serviceMonitor:
  enabled: true
  labels: {release: kube-prometheus-stack}
  endpoint:
    relabelings:
      - {action: replace, targetLabel: job, replacement: kube-prometheus-stack-alertmanager}
      - {action: replace, targetLabel: container, replacement: alertmanager}
