alertmanager_config: alertmanager.yml
tocsin_config: server.yml
tests:
  - name: rules run for each source from its first sample, and their alerts are relabeled
    input_series:
      - {series: 'up{job="db", cluster="eu"}', values: 1x20}
      - {series: 'up{job="web", cluster="us"}', values: _x5 1x15}
    paging_test:
      - {to: 20m, labels: {cluster: us, region: north}, exp_pages: [{at: 7m30s, receiver: ana-sms}]}
      - {to: 20m, labels: {cluster: eu}, exp_pages: []}

  - name: a heartbeat is missed when its pings end
    input_series: [{series: 'up{job="db", cluster="eu"}', values: 1x130}]
    input_pings: [{heartbeat: backup, every: 30m, until: 61m}]
    routing_test:
      - {eval_time: 119m, labels: {alertname: TocsinHeartbeatMissing}, exp_state: absent}
      - {eval_time: 121m, labels: {heartbeat: backup}, exp_state: active}

  - name: a team's rules see only its series, and reach its routes
    input_series:
      - {series: 'orders{team="shop"}', values: 1 1 0x5}
      - {series: 'orders{team="bank"}', values: 0x7}
    paging_test: [{to: 5m, exp_pages: [{at: 2m30s, receiver: shop/shop/chat}]}]
    routing_test: [{eval_time: 1m, labels: {alertname: NoOrders}, exp_state: absent}]

  - name: a recurring silence delays a page
    start_timestamp: 2027-03-27T23:50:00Z
    input_alerts: [{labels: {alertname: Down, env: staging, service: sms}}]
    paging_test: [{to: 20m, exp_pages: [{at: 10m30s, receiver: ana-sms}]}]
