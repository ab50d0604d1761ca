rule_files: [rules.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'kinds{kind="x"}', values: '3x5'}
      - {series: 'kinds{kind="y"}', values: '9x5'}
    alert_rule_test:
      - eval_time: 2m
        alertname: ManyKinds
        exp_alerts:
          - {exp_labels: {kind: y, severity: critical}, exp_annotations: {others: 'x=3 y=9 '}}
          - {exp_labels: {kind: x, severity: warning}, exp_annotations: {others: 'x=3 y=9 '}}
