# newer than Prometheus: what Tocsin adds
rule_files: [routed.yml]
alertmanager_config: alertmanager.yml
evaluation_interval: 1m
tests:
  - name: a node that is down pages once, and mutes what is on it
    interval: 1m
    input_series:
      - {series: 'node_up{node="n1"}', values: '1 0x20 1x20'}
      - {series: 'service_up{node="n1", service="api"}', values: '1 0x20 1x20'}
      - {series: 'service_up{node="n2", service="web"}', values: '1x3 0x4 1x40'}
    routing_test:
      - eval_time: 5m
        labels: {alertname: NodeDown}
        exp_receivers: [team]
        exp_group_labels: [{alertname: NodeDown}]
        exp_state: active
      - {eval_time: 5m, labels: {alertname: ServiceDown, node: n1}, exp_state: inhibited, exp_receivers: [team]}
      - {eval_time: 5m, labels: {alertname: ServiceDown, node: n2}, exp_state: active}
      - {eval_time: 30m, labels: {alertname: NodeDown}, exp_state: absent}
    notification_test:
      - receiver: pager
        from: 0s
        to: 40m
        exp_notifications:
          - at: 1m10s
            status: firing
            group_labels: {alertname: NodeDown}
            firing: [{node: n1, severity: critical}]
            resolved: []
            texts:
              '{{ .CommonAnnotations.summary }} ({{ .Status }})': 'node n2 is down'
          - {at: 26m10s, status: resolved, resolved: [{node: n1}]}
      - receiver: team
        to: 20m
        exp_notifications:
          - {status: firing, firing: [{node: n2, service: web}]}
          - {status: resolved, resolved: [{node: n2}]}
  - name: a silence holds back, and alerts may come from elsewhere
    input_alerts:
      - {labels: {alertname: Backup, severity: critical}, from: 2m, until: 30m}
      - {labels: {alertname: Other, severity: critical}, from: 2m, until: 30m}
    input_silences:
      - {matchers: ['alertname="Backup"'], from: 0s, until: 20m}
    routing_test:
      - {eval_time: 10m, labels: {alertname: Backup}, exp_state: silenced, exp_receivers: [team]}
      - {eval_time: 10m, labels: {alertname: Other}, exp_state: active}
      - {eval_time: 25m, labels: {alertname: Backup}, exp_state: active}
    notification_test:
      - receiver: pager
        to: 30m
        exp_notifications:
          - {at: 2m10s, firing: [{alertname: Other}]}
          - {firing: [{alertname: Backup}]}
