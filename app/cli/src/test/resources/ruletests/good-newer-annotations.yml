# newer: functions that promtool 2.42 does not have.
rule_files:
- for-newer-annotations.yml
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
    alertname: N0
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: a+b%26c%2A~
  - eval_time: 1m
    alertname: N1
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: '60'
  - eval_time: 1m
    alertname: N2
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 1m30.5s
  - eval_time: 1m
    alertname: N3
    exp_alerts:
    - exp_labels:
        instance: a:9100
        job: node
      exp_annotations:
        out: 1970-01-01 00:01:00 +0000 UTC
