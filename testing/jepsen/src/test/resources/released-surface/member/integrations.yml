# Every integration, with its defaults (plain) and with its optional fields (full). All of them send
# to MockServices. payloads.txt depends on these values, so add integrations but do not change one.
routes:
- {matchers: [alertname=HighLoad], receiver: all, group_interval: 1s}
- {matchers: [alertname=Paged], receiver: pager, group_interval: 1s}
- {matchers: [alertname=Unreachable], receiver: unreachable}
receivers:
- name: all
  webhook_configs:
  - url: http://RECEIVER/webhook/plain
  - url: http://RECEIVER/webhook/full
    max_alerts: 1
    http_config: {basic_auth: {username: u, password: p}}
  - url: http://RECEIVER/webhook/custom
    payload: {state: '{{ .Status }}', nested: {job: '{{ .CommonLabels.job }}'}}
  - url: http://RECEIVER/webhook/functions
    payload:
      from: 'at {{ (index .Alerts 0).StartsAt | addDuration "-30m" }}'
      quoted: '"{{ len .Alerts }}"'
  pagerduty_configs:
  - url: http://RECEIVER/pagerduty/plain
    routing_key: key
  - url: http://RECEIVER/pagerduty/full
    routing_key: '{{ .CommonLabels.job }}-key'
    client: 'client {{ .Status }}'
    client_url: 'http://client/{{ .GroupLabels.alertname }}'
    description: '{{ .CommonAnnotations.summary }} é'
    severity: '{{ if eq .Status "firing" }}critical{{ else }}info{{ end }}'
    source: 'the source'
    class: 'class {{ len .Alerts }}'
    component: 'component'
    group: '{{ .GroupLabels.SortedPairs.Values | join "/" }}'
    details:
      firing: '{{ len .Alerts.Firing }} firing'
      resolved: '{{ len .Alerts.Resolved }} resolved'
      num_firing: some
      num_resolved: some
      runbook: 'http://run/{{ .CommonLabels.job }}'
    images: [{src: 'http://img/{{ .Status }}', alt: alt, href: 'http://href'}, {src: '', alt: none}]
    links: [{href: 'http://link/{{ .CommonLabels.job }}', text: 'a link'}, {href: '', text: none}]
  - service_key: key
    http_config: {proxy_url: http://PROXY, tls_config: {insecure_skip_verify: true}}
  slack_configs:
  - api_url: http://RECEIVER/slack/plain
    send_resolved: true
  - api_url: http://RECEIVER/slack/full
    send_resolved: true
    channel: '#{{ .CommonLabels.job }}'
    username: 'user {{ .Status }}'
    color: '{{ if eq .Status "firing" }}#ff0000{{ else }}good{{ end }}'
    title: '[{{ .Status | toUpper }}] {{ .GroupLabels.alertname }}'
    title_link: 'http://link/?a=b&c={{ .Status }}'
    pretext: pretext
    text: "{{ range .Alerts }}*{{ .Labels.instance }}* {{ .Annotations.summary }}\n{{ end }}"
    fallback: fallback
    callback_id: callback
    footer: footer
    icon_emoji: ':fire:'
    icon_url: http://icon
    image_url: http://image
    thumb_url: http://thumb
    short_fields: true
    link_names: true
    mrkdwn_in: [text]
    fields:
    - {title: 'Severity {{ .Status }}', value: '{{ .CommonLabels.severity }}'}
    - {title: long, value: 'v', short: false}
    actions:
    - {type: button, text: 'Runbook {{ .Status }}', url: 'http://run', style: primary, name: n, value: v}
    - {type: button, text: Ask, name: ask, value: 'v{{ .Status }}', confirm: {text: 'Sure?', title: t, ok_text: 'Yes', dismiss_text: 'No'}}
  - app_url: http://RECEIVER/api/update/chat.postMessage
    app_token: token
    send_resolved: true
    channel: '#ops'
    update_message: true
    message_text: 'text {{ .Status }}'
    blocks: [{type: section, text: {type: plain_text, text: '{{ .Status }}'}}]
    buttons: {signing_secret: secret-0123456789}
  - {app_url: http://RECEIVER/api/thread/chat.postMessage, app_token: token, send_resolved: true, channel: '#ops', thread_replies: true}
  - {app_url: http://RECEIVER/api/both/chat.postMessage, app_token: token, send_resolved: true, channel: '#ops', update_message: true, post_updates_to_thread: true}
  - api_url: http://RECEIVER/slack/template
    send_resolved: true
    blocks: '[{"type": "header", "text": {"type": "plain_text", "text": {{ toJson .CommonAnnotations.summary }} }}]'
  - {api_url: http://RECEIVER/slack/alertmanager, send_resolved: true, layout: alertmanager}
  opsgenie_configs:
  - {api_url: http://RECEIVER/opsgenie/plain/, api_key: key}
  - api_key: '{{ .CommonLabels.job }}'
    api_url: http://RECEIVER/opsgenie/full
    message: '{{ .GroupLabels.alertname }} is a message that is rather long {{ range .Alerts }}{{ .Labels.instance }} and {{ .Annotations.summary }}, {{ end }}and goes on until it must be cut, which is at one hundred and thirty'
    description: described
    source: http://source
    details: {job: other, extra: '{{ .Status }}'}
    entity: entity
    actions: 'restart, look,'
    tags: 'a, {{ .CommonLabels.job }},b'
    note: note
    priority: P2
    update_alerts: true
    responders: [{name: 'team-{{ .CommonLabels.job }}', type: team}, {username: a@b, type: user}, {id: '7', type: schedule}]
  wechat_configs:
  - {api_url: http://RECEIVER/wechat/plain/, api_secret: secret, corp_id: corp, to_user: u, send_resolved: true}
  - send_resolved: true
    api_url: http://RECEIVER/wechat/full
    corp_id: 'corp2'
    api_secret: 'secret2'
    agent_id: '7'
    to_user: 'u|{{ .Status }}'
    to_party: party
    to_tag: tag
    message: '**{{ .Status }}**'
    message_type: markdown
  pushover_configs:
  - user_key: user
    token: plain
    http_config: {proxy_url: http://PROXY, tls_config: {insecure_skip_verify: true}}
  - user_key: '{{ .CommonLabels.job }}'
    token: full
    title: 'title {{ .Status }}'
    message: '<b>{{ .CommonAnnotations.summary }}</b> {{ .CommonLabels.job }}'
    url: http://url
    url_title: url title
    sound: siren
    device: phone
    ttl: 1h
    priority: '1'
    retry: 90s
    expire: 10m
    html: true
    http_config: {proxy_url: http://PROXY, tls_config: {insecure_skip_verify: true}}
  victorops_configs:
  - {api_url: http://RECEIVER/victorops/plain/, api_key: key, routing_key: team}
  - api_url: http://RECEIVER/victorops/full
    api_key: key2
    routing_key: 'team-{{ .CommonLabels.job }}'
    message_type: '{{ if eq .CommonLabels.severity "critical" }}WARNING{{ end }}'
    entity_display_name: name
    state_message: 'state {{ .Status }}'
    monitoring_tool: tool
    custom_fields: {team: '{{ .CommonLabels.job }}'}
  sns_configs:
  - api_url: http://RECEIVER/sns/plain
    topic_arn: arn:aws:sns:eu-west-1:123456789012:alerts
    sigv4: {region: eu-west-1, access_key: a, secret_key: s}
  - api_url: http://RECEIVER/sns/full
    phone_number: '+49{{ len .Alerts }}'
    subject: 'subject {{ .Status }}'
    message: 'message {{ .CommonAnnotations.summary }}'
    attributes: {status: '{{ .Status }}'}
    sigv4: {region: eu-west-1, access_key: a, secret_key: s}
  telegram_configs:
  - {api_url: http://RECEIVER/telegram, bot_token: plain, chat_id: -7}
  - bot_token: full
    api_url: http://RECEIVER/telegram
    chat_id: 8
    message_thread_id: 9
    message: '*{{ .Status }}* <b>'
    disable_notifications: true
    parse_mode: MarkdownV2
  - {api_url: http://RECEIVER/telegram, bot_token: timeout, chat_id: -7, timeout: 1m}
  discord_configs:
  - webhook_url: http://RECEIVER/discord/plain
  - {webhook_url: http://RECEIVER/discord/full, content: content, username: user, avatar_url: http://avatar, title: 't {{ .Status }}', message: '{{ .CommonAnnotations.summary }}'}
  webex_configs:
  - {api_url: http://RECEIVER/webex/plain, room_id: room, http_config: {authorization: {credentials: token}}}
  - api_url: http://RECEIVER/webex/full
    room_id: room
    message: 'm {{ .Status }}'
    http_config: {authorization: {type: Bearer, credentials: token}}
  msteams_configs:
  - webhook_url: http://RECEIVER/msteams/plain
  - {webhook_url: http://RECEIVER/msteams/full, title: 'title {{ .Status }}', summary: summary, text: text}
  msteamsv2_configs:
  - webhook_url: http://RECEIVER/msteamsv2/plain
  - {webhook_url: http://RECEIVER/msteamsv2/full, title: 'title {{ .Status }}', text: text}
  googlechat_configs:
  - {webhook_url: http://RECEIVER/googlechat/full, title: 'title {{ .Status }}', message: '<b>{{ .CommonLabels.job }}</b>'}
  incidentio_configs:
  - {url: http://RECEIVER/incidentio/plain, alert_source_token: token}
  - {url: http://RECEIVER/incidentio/full, alert_source_token: token, metadata: {job: '{{ .CommonLabels.job }}'}}
  jira_configs:
  - {api_url: http://RECEIVER/jira/plain/rest/api/2, project: OPS, issue_type: Bug}
  - api_url: http://RECEIVER/jira/full/rest/api/2
    api_type: cloud
    project: OPS
    issue_type: Incident
    summary: 'summary {{ .Status }}'
    description: {template: description, enable_update: false}
    labels: ['{{ .CommonLabels.job }}']
    priority: High
    resolve_transition: Done
    reopen_transition: Reopen
    reopen_duration: 1h
    wont_fix_resolution: Declined
    fields: {customfield_1: {value: red}}
    http_config: {basic_auth: {username: u, password: p}}
  rocketchat_configs:
  - {api_url: http://RECEIVER/rocketchat/plain/, token: token, token_id: id, send_resolved: true}
  - api_url: http://RECEIVER/rocketchat/full/
    token: token
    token_id: id
    send_resolved: true
    channel: '#ops'
    color: blue
    emoji: ':fire:'
    icon_url: http://icon
    image_url: http://image
    thumb_url: http://thumb
    title: 'title {{ .Status }}'
    title_link: http://link
    text: text
    link_names: true
    short_fields: true
    fields: [{title: title, value: value}]
    actions: [{type: button, text: Runbook, url: http://run, msg: message}]
  - {api_url: http://RECEIVER/rocketchat/text/, token: token, token_id: id, send_resolved: true, message_text: 'text {{ .Status }}'}
  mattermost_configs:
  - webhook_url: http://RECEIVER/mattermost/plain
  - webhook_url: http://RECEIVER/mattermost/full
    channel: ops
    username: user
    text: 'text {{ .Status }}'
    icon_url: http://icon
    icon_emoji: fire
    type: custom_alert
    props: {card: card}
    priority: {priority: urgent, requested_ack: true, persistent_notifications: true}
    attachments:
    - fallback: fallback
      color: blue
      pretext: pretext
      text: text
      author_name: author
      author_link: http://author
      author_icon: http://author/icon
      title: title
      title_link: http://link
      fields: [{title: title, value: value, short: true}]
      thumb_url: http://thumb
      footer: footer
      footer_icon: http://footer
      image_url: http://image
  email_configs:
  - {smarthost: SMARTHOST, require_tls: false, from: tocsin@example.org, to: plain@example.org, send_resolved: true}
  - smarthost: SMARTHOST
    require_tls: false
    send_resolved: true
    hello: tocsin.example
    auth_username: u
    auth_password: p
    from: Tocsin <tocsin@example.org>
    to: full@example.org, second@example.org
    headers: {Subject: 'é {{ .Status }}', X-Team: '{{ .CommonLabels.job }}'}
    text: '{{ .CommonAnnotations.summary }}'
    html: '<p>{{ .CommonAnnotations.summary }}</p>'
    threading: {enabled: true, thread_by_date: none}
    action_links: true
  - {smarthost: SMARTHOST, require_tls: false, from: tocsin@example.org, to: alertmanager@example.org, send_resolved: true, layout: alertmanager}
# For PagingScenario. In tocsin.yml, pager escalates to a schedule on which Ana is on call.
- name: pager
  msteams_configs: [{webhook_url: http://RECEIVER/paging/msteams, action_links: true}]
  msteamsv2_configs: [{webhook_url: http://RECEIVER/paging/msteamsv2, action_links: true}]
  webhook_configs:
  - url: http://RECEIVER/paging/webhook
    payload:
      link: '{{ template "tocsin.acknowledge_url" . }}'
      text: '{{/* text */}}on call: {{ onCall "primary" }}'
- name: ana
  pushover_configs: [{api_url: http://RECEIVER/paging/pushover, user_key: user, token: token, acknowledge: true}]
  twilio_configs:
  - &plain {api_url: http://RECEIVER/paging/twilio/plain, account_sid: AC1, auth_token: token, from: '+15555550100', to: '+15555550101'}
  - {<<: *plain, mode: sms}
  - &full
    <<: *plain
    api_url: http://RECEIVER/paging/twilio/full
    to: '+15555550102'
    text: '{{ .Status }}: {{ .CommonAnnotations.summary }}'
    callback_url: http://tocsin.example/api/tocsin/v1/twilio
  - {<<: *full, mode: sms, send_resolved: true}
  - api_url: http://RECEIVER/paging/twilio/key
    account_sid: AC1
    api_key_sid: SK1
    api_key_secret: secret
    from: '+15555550100'
    to: '+15555550103'
    ring_timeout: 20s
    min_interval: 0s
- {name: ben, webhook_configs: [{url: http://RECEIVER/ben}]}
# Its only step is rejected, which raises TocsinPagingFailed.
- {name: unreachable}
# For HttpScenario, which lists its steps.
- {name: stepped}
