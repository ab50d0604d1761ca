rule_files: []
evaluation_interval: 1.5m
tests: []
