rule_files: [rules.yml]
evaluation_interval: 1m
tests:
  - name: an instance goes down
    interval: 1m
    input_series:
      - {series: 'up{job="prometheus", instance="localhost:9090"}', values: '0 0 0 0 0 0 0 0 0 0 0 0 0 0 0'}
      - {series: 'up{job="node", instance="localhost:9100"}', values: '1+0x6 0 0 0 0 0 0 0 0'}
    external_labels: {cluster: eu}
    alert_rule_test:
      - eval_time: 4m
        alertname: InstanceDown
        exp_alerts: []
      - eval_time: 10m
        alertname: InstanceDown
        exp_alerts:
          - exp_labels: {severity: page, team: prometheus-team, instance: localhost:9090, job: prometheus}
            exp_annotations:
              summary: Instance localhost:9090 down
              description: localhost:9090 of prometheus is 0 since eu
