# One group for each alert, with short timers, sent to the receiver in Alerts.java.
alertmanager:
  route: {receiver: trial, group_by: [alertname, instance], group_wait: 1s, group_interval: 5s, repeat_interval: 4h}
  receivers:
    - name: trial
      webhook_configs: [{url: "http://10.200.0.1:26080/"}]
