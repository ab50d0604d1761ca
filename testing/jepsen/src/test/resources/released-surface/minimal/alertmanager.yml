# Loaded, but never used to send.
global: {http_config: {tls_config: {}}, smtp_tls_config: {}}
route: {receiver: all, routes: [{}]}
inhibit_rules: [{}]
time_intervals: [{name: a, time_intervals: [{}]}]
tracing: {endpoint: "localhost:1"}
event_recorder:
  webhook_outputs: [{url: http://localhost}, {url: http://localhost, batch: true}]
  kafka_outputs: [{brokers: ["localhost:1"], topic: a}]
receivers:
  - name: all
    discord_configs: [{webhook_url: http://localhost}]
    email_configs: [{to: a@example.org, from: b@example.org, smarthost: "localhost:25", threading: {}}]
    googlechat_configs: [{webhook_url: http://localhost, send_resolved_when_muted: true}]
    incidentio_configs: [{url: http://localhost, alert_source_token: a}]
    jira_configs: [{api_url: http://localhost, project: a, issue_type: a, summary: {}, description: {}}]
    mattermost_configs: [{webhook_url: http://localhost}]
    msteams_configs: [{webhook_url: http://localhost}]
    msteamsv2_configs: [{webhook_url: http://localhost}]
    opsgenie_configs: [{api_key: a}]
    pagerduty_configs: [{routing_key: a}]
    pushover_configs: [{user_key: a, token: a}]
    rocketchat_configs: [{token: a, token_id: a, fields: [{title: a, value: a}]}]
    slack_configs:
      - {api_url: http://localhost, fields: [{title: a, value: a}]}
      - {app_token: a, channel: a, buttons: {signing_secret: secret-0123456789}}
    sns_configs: [{phone_number: "1", sigv4: {region: a, access_key: a, secret_key: a}}]
    telegram_configs: [{bot_token: a, chat_id: 1}]
    twilio_configs:
      - {account_sid: AC1, auth_token: a, from: "+15555550100", to: "+15555550101"}
      - {account_sid: AC1, api_key_sid: SK1, api_key_secret: a, from: "+15555550100", to: "+15555550101", mode: sms}
    victorops_configs: [{api_key: a, routing_key: a}]
    webex_configs: [{room_id: a, http_config: {authorization: {credentials: a}}}]
    webhook_configs:
      - {url: http://localhost}
      - {url: http://localhost, http_config: {oauth2: {client_id: a, client_secret: a, token_url: http://localhost}}}
    wechat_configs: [{api_secret: a, corp_id: a}]
