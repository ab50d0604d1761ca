rule_files: [rules-long-subquery.yml]
tests:
  - interval: 1m
    input_series:
      - {series: orders_open, values: 10 10 2}
    alert_rule_test:
      - {eval_time: 2m, alertname: OrdersBelowMonthlyPeak, exp_alerts: [{}]}
