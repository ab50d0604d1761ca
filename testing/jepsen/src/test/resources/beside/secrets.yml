# Every secret begins with "planted". SINK echoes each request.
global:
  http_config:
    proxy_connect_header: {X-Proxy: [planted-connect]}
    proxy_url: 'http://u:planted-proxy@127.0.0.1:1'
    no_proxy: 127.0.0.1
  smtp_smarthost: 127.0.0.1:1
  smtp_from: a@b
  smtp_auth_username: u
  smtp_auth_password: planted-smtp
  smtp_auth_secret: planted-smtp-secret
  smtp_require_tls: false
  opsgenie_api_key: planted-opsgenie
  opsgenie_api_url: SINK
  victorops_api_key: planted-victorops
  victorops_api_url: SINK
  wechat_api_secret: planted-wechat
  wechat_api_corp_id: corp
  wechat_api_url: SINK
  telegram_bot_token: planted-telegram
  telegram_api_url: SINK
  rocketchat_api_url: SINK
  rocketchat_token: planted-rocket
  rocketchat_token_id: planted-rocket-id
  mattermost_webhook_url: SINK/hooks/planted-mattermost
  slack_api_url: SINK/services/T0/planted-slack
route:
  receiver: all
  group_wait: 0s
  group_interval: 1s
receivers:
- name: all
  webhook_configs:
  - url: 'SINK/{{ .Status }}/planted-webhook?key=planted-webhook-key'
  - {url: SINK, http_config: {basic_auth: {username: u, password: planted-basic}}}
  - {url: SINK, http_config: {authorization: {credentials: planted-bearer}}}
  - {url: SINK, http_config: {http_headers: {X-Key: {secrets: [planted-header]}}}}
  - {url: SINK, http_config: {oauth2: {client_id: i, client_secret: planted-oauth2, token_url: SINK/token}}}
  - {url: 'http://u:planted-login@ADDRESS/x'}
  - {url: 'http://nowhere.invalid/planted-unknown-host'}
  - {url: 'http://127.0.0.2:1/planted-denied'}
  - {url: 'http://127.0.0.1:1/planted-not-there'}
  email_configs: [{to: a@b}]
  pagerduty_configs: [{url: SINK, routing_key: planted-pagerduty}]
  opsgenie_configs: [{}]
  wechat_configs: [{to_user: u}]
  slack_configs:
  - {channel: c}
  - {channel: c, app_token: planted-app, app_url: SINK/api/chat.postMessage}
  victorops_configs: [{routing_key: r}]
  sns_configs: [{api_url: SINK, phone_number: '1', sigv4: {region: r, access_key: a, secret_key: planted-aws}}]
  telegram_configs: [{chat_id: 1}]
  discord_configs: [{webhook_url: SINK/planted-discord}]
  webex_configs: [{api_url: SINK, room_id: r, http_config: {authorization: {credentials: planted-webex}}}]
  msteams_configs: [{webhook_url: SINK/planted-msteams}]
  msteamsv2_configs: [{webhook_url: SINK/planted-msteamsv2}]
  jira_configs: [{api_url: SINK, project: p, issue_type: i, http_config: {basic_auth: {username: u, password: planted-jira}}}]
  incidentio_configs: [{url: SINK/planted-incident, alert_source_token: planted-incidentio}]
  rocketchat_configs: [{channel: c}]
  mattermost_configs: [{channel: c}]
