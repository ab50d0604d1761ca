# Values for kube-prometheus-stack: sends alerts to the release `tocsin`, which has the values of beside.yaml.
alertmanager:
  # It stays enabled, so that the stack still writes the Secret with the routes.
  alertmanagerSpec:
    replicas: 0
    # No such Secret exists, so the Operator does not parse the routes, and they may have Tocsin's own keys.
    configSecret: unused-with-tocsin
prometheus:
  prometheusSpec:
    alertingEndpoints:
      - {namespace: monitoring, name: tocsin-web, port: http, apiVersion: v2}
grafana:
  sidecar:
    datasources:
      alertmanager: {url: "http://tocsin-web.monitoring:9093"}
