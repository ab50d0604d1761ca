# A template that cannot be parsed is refused with its file.
rule_files:
- for-template-function.yml
evaluation_interval: 1m
tests:
- interval: 1m
  external_labels:
    cluster: eu
  external_url: http://prom.example:9090/prom
  input_series:
  - series: m{instance="a:9100",job="node"}
    values: 1234567.25 1234567.25
  - series: m{instance="b:9100",job="node"}
    values: 42 42
  alert_rule_test:
  - eval_time: 1m
    alertname: C
    exp_alerts: []
