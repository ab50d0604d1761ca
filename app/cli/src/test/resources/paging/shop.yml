route: {receiver: chat}
receivers: [{name: chat, webhook_configs: [{url: 'http://chat.example'}]}]
