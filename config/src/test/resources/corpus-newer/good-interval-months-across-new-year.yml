route: {receiver: default}
time_intervals: [{name: x, time_intervals: [{months: ['march:january']}]}]
receivers:
- name: default
  webhook_configs:
  - url: http://127.0.0.1:9/hook
