groups:
  - name: alerts
    rules:
      # True only until it fires, so it stays in its keep_firing_for period.
      - alert: Kept
        expr: vector(1) unless on () ALERTS{alertname="Kept"}
        keep_firing_for: 5m
        labels: {severity: page}
        annotations: {summary: a}
      - {alert: Flapping, expr: vector(time() % 10) < 5}
      - {alert: Never, expr: missing}
      - {record: failing, expr: 'label_replace(vector(1), "a", "", "", "(")'}
  - name: cycle-a
    interval: 1m
    rules: [{record: a, expr: b}]
  - name: cycle-b
    interval: 1m
    rules: [{record: b, expr: a}]
