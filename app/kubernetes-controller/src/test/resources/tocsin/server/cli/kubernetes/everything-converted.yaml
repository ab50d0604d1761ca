route:
  receiver: all
  group_by: [job]
  group_wait: 1s
  group_interval: 2m
  matchers: ['a="x\"\\\ny"', 'b=~"c|d"', 'c!=""']
  labels: {owner: shop, title: "{{ .GroupLabels.job }}"}
  routes: [{labels: {owner: db}, continue: true, mute_time_intervals: [night], active_time_intervals: [night]}]
inhibit_rules: [{source_matchers: ['a="b"'], target_matchers: ['c!~"d"'], equal: [job]}]
mute_time_intervals:
  - name: night
    time_intervals:
      - {times: [{start_time: "00:00", end_time: "06:00"}], weekdays: ["monday:friday"], days_of_month: ["1:-1"], months: [may], years: ["2030"]}
receivers:
  - name: all
    webhook_configs:
      - url: &url https://hooks.example.org/abc
        max_alerts: 3
        send_resolved: false
        payload: '{"text": "${HOME} é 🔔"}'
        http_config:
          bearer_token: hunter2
          proxy_url: http://wins:3128
          proxy_connect_header: {X-ProxyKey: [hunter2]}
          enable_http2: false
          follow_redirects: false
          tls_config: {server_name: hooks, insecure_skip_verify: true, min_version: TLS13}
      - url: https://plain.example.org
        http_config:
          oauth2: {client_id: client, client_secret: hunter2, token_url: "https://id.example.org", endpoint_params: {someKey: v}, scopes: [a]}
    slack_configs:
      - api_url: *url
        callback_id: c
        icon_url: https://icon
        mrkdwn_in: [text]
        actions: [{type: button, text: t, name: n, confirm: {text: sure, ok_text: ok}}]
        http_config: {basic_auth: {username: hunter2, password: hunter2}}
    pagerduty_configs:
      - routing_key: hunter2
        client_url: https://client
        details: {someKey: v}
        images: [{src: "https://image", alt: a}]
        links: [{href: "https://link", text: a}]
      - service_key: hunter2
    opsgenie_configs: [{api_key: hunter2, api_url: "https://genie/", details: {k: v}, responders: [{type: team, name: t}]}]
    email_configs:
      - {to: a@b, from: c@d, smarthost: "mail:25", auth_username: u, auth_password: hunter2, auth_secret: hunter2, require_tls: true,
         force_implicit_tls: false, html: "", headers: {Subject: s}, threading: {enabled: true, thread_by_date: daily}}
    discord_configs: [{webhook_url: *url, avatar_url: "https://avatar"}]
    msteams_configs: [{webhook_url: *url}]
    msteamsv2_configs: [{webhook_url: *url}]
    victorops_configs: [{api_key: hunter2, api_url: "https://victor/", routing_key: r, custom_fields: {k: v}}]
    pushover_configs: [{user_key: hunter2, token: hunter2, sound: siren, url_title: t, ttl: 1h}]
    telegram_configs: [{bot_token: hunter2, api_url: "https://telegram", chat_id: -1001234567890, message_thread_id: 7}]
    wechat_configs: [{api_secret: hunter2, corp_id: c, agent_id: a}]
    rocketchat_configs: [{token: hunter2, token_id: hunter2, api_url: "https://rocket"}]
    sns_configs:
      - {topic_arn: "arn:aws:sns:eu-west-1:1:t", use_aws_http_client: false, attributes: {someKey: v},
         sigv4: {region: eu-west-1, access_key: hunter2, secret_key: hunter2, role_arn: "arn:aws:iam::1:role/r", use_fips_sts_endpoint: true}}
    webex_configs: [{room_id: r, http_config: {authorization: {type: Bearer, credentials: hunter2}}}]
