rule_files: [rules.yml]
group_eval_order: [alerts, alerts]
tests: [{input_series: []}]
