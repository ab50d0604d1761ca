groups:
  - name: g
    rules:
      - alert: NodeDown
        expr: node_up == 0
        labels: {severity: critical}
        annotations: {summary: 'node {{ $labels.node }} is down'}
      - alert: ServiceDown
        expr: service_up == 0
        labels: {severity: warning}
