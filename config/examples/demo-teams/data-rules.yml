# These rules read only the series with team="data", and their alerts get that label.
groups:
  - name: data
    interval: 5s
    rules:
      - alert: ReplicationLagHigh
        expr: pg_replication_lag_seconds > 60
        for: 5s
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} is {{ $value | humanizeDuration }} behind'
      - alert: ConsumerLagHigh
        expr: kafka_consumergroup_lag > 10000
        for: 5s
        labels: {severity: warning}
        annotations:
          summary: 'The consumers of {{ $labels.instance }} fall behind'
