route:
  receiver: pager
  group_by: [alertname]
  routes:
    - {matchers: ['alertname="Watchdog"'], receiver: 'null'}
    - {matchers: ['alertname="TocsinPagingFailed"'], receiver: operations}
    - {matchers: ['service="web"'], receiver: web-pager}
    - {matchers: ['service="sms"'], receiver: ana-sms}
receivers:
  - name: 'null'
  - name: pager
  - name: web-pager
  - name: ana-call
    twilio_configs:
      - &ana {api_url: 'http://twilio.example', account_sid: AC1, auth_token_file: absent, from: '+15555550100', to: '+15555550101'}
  - {name: ana-sms, twilio_configs: [{<<: *ana, mode: sms}]}
  - {name: ben-push, webhook_configs: [{url_file: absent}]}
  - {name: cleo-push, webhook_configs: [{url_file: absent}]}
  - {name: lead, webhook_configs: [{url_file: absent}]}
  - {name: operations, webhook_configs: [{url_file: absent}]}
