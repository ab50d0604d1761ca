groups:
  - name: a
    rules:
      - {alert: Slow, expr: 'histogram_quantile(0.9, sum by (job) (rate(latency_bucket[5m]))) > 1'}
