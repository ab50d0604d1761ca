rule_files: [rules.yml]
tests:
  - input_series: [{series: 'up{job="a",instance="i"}', values: '0x10'}]
    alert_rule_test:
      - eval_time: 6m
        alertname: InstanceDown
        exp_alerts:
          - exp_labels: {job: a, instance: i, severity: page, team: a-team}
            exp_annotations: {summary: wrong, description: 'i of a is 0 since '}
