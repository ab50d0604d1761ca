# The initial configuration: alerts are accepted and shown, but no notifications are sent.
route:
  receiver: nobody
receivers:
  - name: nobody
  # Add a receiver such as this one, and name it in the route.
  # - name: team
  #   webhook_configs:
  #     - url: https://hooks.example.org/alerts
