route: {receiver: on-call}
receivers: [{name: on-call}, {name: pager, webhook_configs: [{url: 'http://127.0.0.1:1'}]}]
