groups:
  - name: orders
    rules:
      - alert: OrdersBelowMonthlyPeak
        expr: sum(orders_open) < 0.5 * max_over_time(sum(orders_open)[30d:])
