# Every kind of receiver, and every field that does not just get its name in snake case.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Secret
    metadata: {name: s, namespace: shop}
    data: {word: aHVudGVyMg==}
    stringData: {url: " https://hooks.example.org/abc\n"}
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: m, namespace: shop}
    data: {id: client}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: skipped}
---
apiVersion: monitoring.coreos.com/v1alpha1
kind: AlertmanagerConfig
metadata: {name: all, namespace: shop}
spec:
  route:
    receiver: all
    continue: false
    groupBy: [job]
    groupWait: 1s
    groupInterval: 2m
    repeatInterval: ""
    matchers:
      - {name: a, value: "x\"\\\ny"}
      - {name: b, value: "c|d", regex: true}
      - {name: c, matchType: "!=", regex: true}
    labels: [{key: owner, value: shop}, {key: title, value: "{{ .GroupLabels.job }}"}]
    routes:
      - {receiver: "", labels: [{key: owner, value: db}], continue: true, muteTimeIntervals: [night], activetimeintervals: [night]}
  inhibitRules:
    - {sourceMatch: [{name: a, value: b}], targetMatch: [{name: c, value: d, matchType: "!~"}], equal: [job]}
  muteTimeIntervals:
    - name: night
      timeIntervals:
        - {times: [{startTime: "00:00", endTime: "06:00"}], weekdays: ["monday:friday"], daysOfMonth: [{start: 1, end: -1}], months: [may], years: ["2030"]}
  receivers:
    - name: all
      webhookConfigs:
        - url: https://loses.example.org
          urlSecret: &url {name: s, key: url}
          maxAlerts: 3
          sendResolved: no
          payload: '{"text": "${HOME} é 🔔"}'
          httpConfig:
            bearerTokenSecret: &word {name: s, key: word}
            proxyURL: http://wins:3128
            proxyUrl: http://loses:3128
            proxyConnectHeader: {X-ProxyKey: [*word]}
            enableHttp2: false
            followRedirects: false
            tlsConfig: {ca: {}, cert: {}, serverName: hooks, insecureSkipVerify: true, minVersion: TLS13}
        - url: " https://plain.example.org "
          httpConfig:
            oauth2: {clientId: {configMap: {name: m, key: id}}, clientSecret: *word, tokenUrl: "https://id.example.org", endpointParams: {someKey: v}, scopes: [a]}
      slackConfigs:
        - apiURL: *url
          callbackId: c
          iconURL: https://icon
          mrkdwnIn: [text]
          actions: [{type: button, text: t, name: n, confirm: {text: sure, okText: ok}}]
          httpConfig: {basicAuth: {username: *word, password: *word}}
      pagerdutyConfigs:
        - routingKey: *word
          clientURL: https://client
          details: [{key: someKey, value: v}]
          pagerDutyImageConfigs: [{src: "https://image", alt: a}]
          pagerDutyLinkConfigs: [{href: "https://link", alt: a}]
        - serviceKey: *word
      opsgenieConfigs: [{apiKey: *word, apiURL: "https://genie/", details: [{key: k, value: v}], responders: [{type: team, name: t}]}]
      emailConfigs:
        - {to: a@b, from: c@d, smarthost: "mail:25", authUsername: u, authPassword: *word, authSecret: *word, requireTLS: true,
           forceImplicitTLS: false, html: "", headers: [{key: Subject, value: s}], threading: {threadByDate: Daily}}
      discordConfigs: [{apiURL: *url, avatarURL: "https://avatar"}]
      msteamsConfigs: [{webhookUrl: *url}]
      msteamsv2Configs: [{webhookURL: *url}]
      victoropsConfigs: [{apiKey: *word, apiUrl: "https://victor/", routingKey: r, customFields: [{key: k, value: v}]}]
      pushoverConfigs: [{userKey: *word, token: *word, sound: siren, urlTitle: t, ttl: 1h}]
      telegramConfigs: [{botToken: *word, apiURL: "https://telegram", chatID: -1001234567890, messageThreadID: 7}]
      wechatConfigs: [{apiSecret: *word, corpID: c, agentID: a}]
      rocketchatConfigs: [{token: *word, tokenID: *word, apiURL: "https://rocket"}]
      snsConfigs:
        - {topicARN: "arn:aws:sns:eu-west-1:1:t", useAWSHTTPClient: false, attributes: {someKey: v},
           sigv4: {region: eu-west-1, accessKey: *word, secretKey: *word, roleArn: "arn:aws:iam::1:role/r", useFIPSSTSEndpoint: true}}
      webexConfigs: [{roomID: r, httpConfig: {authorization: {type: Bearer, credentials: *word}}}]
