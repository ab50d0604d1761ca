# Every integration that Debian's Alertmanager 0.25 knows: once as it comes, once with every field that it has.
global:
  opsgenie_api_url: HTTP/opsgenie/
  opsgenie_api_key: key
  victorops_api_url: HTTP/victorops/
  victorops_api_key: key
  wechat_api_url: HTTP/wechat/
  wechat_api_secret: secret
  wechat_api_corp_id: corp
  telegram_api_url: HTTP/telegram
route:
  receiver: team.x
  group_by: [alertname]
  group_wait: 5s
  group_interval: 3s
receivers:
- name: team.x
  webhook_configs:
  - url: HTTP/webhook/plain
  - url: HTTP/webhook/full
    max_alerts: 1
    http_config: {basic_auth: {username: u, password: p}}
  pagerduty_configs:
  - url: HTTP/pagerduty/plain
    routing_key: key
    details: {firing: f, resolved: r, num_firing: some, num_resolved: some}
  - url: HTTP/pagerduty/full
    routing_key: '{{ .CommonLabels.job }}-key'
    client: 'client {{ .Status }}'
    client_url: 'http://client/{{ .GroupLabels.alertname }}'
    description: '{{ .CommonAnnotations.summary }} é'
    severity: '{{ if eq .Status "firing" }}critical{{ else }}info{{ end }}'
    source: 'the source'
    class: 'class {{ len .Alerts }}'
    component: 'component'
    group: '{{ .GroupLabels.SortedPairs.Values | join "/" }}'
    details: &words
      firing: '{{ len .Alerts.Firing }} firing'
      resolved: '{{ len .Alerts.Resolved }} resolved'
      num_firing: some
      num_resolved: some
      runbook: 'http://run/{{ .CommonLabels.job }}'
    images: [{src: 'http://img/{{ .Status }}', alt: alt, href: 'http://href'}, {src: '', alt: none}]
    links: [{href: 'http://link/{{ .CommonLabels.job }}', text: 'a link'}, {href: '', text: none}]
  - service_key: key
    details: *words
    http_config: {proxy_url: HTTP, tls_config: {insecure_skip_verify: true}}
  slack_configs:
  - api_url: HTTP/slack/plain
    send_resolved: true
  - api_url: HTTP/slack/full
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
  opsgenie_configs:
  - {}
  - api_key: '{{ .CommonLabels.job }}'
    api_url: HTTP/opsgenie/full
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
  - {to_user: u, send_resolved: true}
  - send_resolved: true
    api_url: HTTP/wechat/full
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
    http_config: {proxy_url: HTTP, tls_config: {insecure_skip_verify: true}}
  - user_key: '{{ .CommonLabels.job }}'
    token: full
    title: 'title {{ .Status }}'
    message: '<b>{{ .CommonAnnotations.summary }}</b> {{ .CommonLabels.job }}'
    url: http://url
    url_title: url title
    sound: siren
    priority: '1'
    retry: 90s
    expire: 10m
    html: true
    http_config: {proxy_url: HTTP, tls_config: {insecure_skip_verify: true}}
  victorops_configs:
  - {routing_key: team}
  - api_url: HTTP/victorops/full
    api_key: key2
    routing_key: 'team-{{ .CommonLabels.job }}'
    message_type: '{{ if eq .CommonLabels.severity "critical" }}WARNING{{ end }}'
    entity_display_name: name
    state_message: 'state {{ .Status }}'
    monitoring_tool: tool
    custom_fields: {team: '{{ .CommonLabels.job }}'}
  sns_configs:
  - api_url: HTTP/sns/plain
    topic_arn: arn:aws:sns:eu-west-1:123456789012:alerts
    sigv4: {region: eu-west-1, access_key: a, secret_key: s}
  - api_url: HTTP/sns/full
    phone_number: '+49{{ len .Alerts }}'
    subject: 'subject {{ .Status }}'
    message: 'message {{ .CommonAnnotations.summary }}'
    attributes: {status: '{{ .Status }}'}
    sigv4: {region: eu-west-1, access_key: a, secret_key: s}
  telegram_configs:
  - {bot_token: plain, chat_id: -7}
  - bot_token: full
    api_url: HTTP/telegram
    chat_id: 8
    message: '*{{ .Status }}* <b>'
    disable_notifications: true
    parse_mode: MarkdownV2
  discord_configs:
  - webhook_url: HTTP/discord/plain
  - {webhook_url: HTTP/discord/full, title: 't {{ .Status }}', message: '{{ .CommonAnnotations.summary }}'}
  webex_configs:
  - {api_url: HTTP/webex/plain, room_id: room, http_config: {authorization: {credentials: token}}}
  - api_url: HTTP/webex/full
    room_id: room
    message: 'm {{ .Status }}'
    http_config: {authorization: {type: Bearer, credentials: token}}
