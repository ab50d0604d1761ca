rule_files: [rules.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'requests_total{job="a"}', values: '0+1200x30'}
    external_url: http://prometheus.example/p
    alert_rule_test:
      - {eval_time: 1m, alertname: TooManyRequests}
      - eval_time: 8m
        alertname: TooManyRequests
        exp_alerts:
          - exp_labels: {job: a}
            exp_annotations: {rate: '20/s, 20.00, link http://prometheus.example/p'}
      - eval_time: 0s
        alertname: AlwaysFiring
        exp_alerts: [{}]
