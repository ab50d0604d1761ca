rule_files: [order.yml]
evaluation_interval: 1m
group_eval_order: [second, first]
tests:
  - interval: 1m
    input_series: [{series: x, values: '1+1x10'}]
    promql_expr_test:
      - expr: made
        eval_time: 3m
        exp_samples: [{labels: made, value: 8}]
