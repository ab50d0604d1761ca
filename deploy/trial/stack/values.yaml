# The stack's default routes and inhibitions, with short timers and a receiver in Pages.java.
alertmanager:
  config:
    route:
      receiver: pager
      group_by: [namespace]
      group_wait: 10s
      group_interval: 5s
      routes: [{receiver: "null", matchers: ['alertname = "Watchdog"']}]
    inhibit_rules:
      - {source_matchers: [severity = critical], target_matchers: [severity =~ warning|info], equal: [namespace, alertname]}
      - {source_matchers: [severity = warning], target_matchers: [severity = info], equal: [namespace, alertname]}
      - {source_matchers: [alertname = InfoInhibitor], target_matchers: [severity = info], equal: [namespace]}
      - {target_matchers: [alertname = InfoInhibitor]}
    receivers:
      - name: "null"
      - {name: pager, webhook_configs: [{url: 'http://10.200.0.1:26081/{{ template "path" . }}'}]}
    templates: [/etc/alertmanager/config/*.tmpl]
  templateFiles:
    path.tmpl: '{{ define "path" }}stack{{ end }}'
  alertmanagerSpec:
    replicas: 1
    image: {repository: alertmanager, tag: absent}
