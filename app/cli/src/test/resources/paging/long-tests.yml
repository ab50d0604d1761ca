alertmanager_config: alertmanager.yml
tocsin_config: tocsin.yml
evaluation_interval: 1h
tests:
  - name: an alert keeps firing between evaluations that are far apart
    start_timestamp: 2027-03-30T03:00:00Z
    input_alerts: [{labels: {alertname: Down}}]
    input_acks: [{from: 20m}]
    paging_test: [{to: 3h, exp_pages: [{person: ben}, {person: cleo}]}]
