# Prometheus rule files, relative to this file.
rule_files: [rules/*.yml, rules/*.yaml]

evaluation:
  interval: 1m
