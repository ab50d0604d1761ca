global:
  scrape_interval: 10s
  evaluation_interval: 10s
rule_files: [rules.yml]
scrape_configs:
  - job_name: node
    static_configs: [{targets: ['node-exporter:9100']}]
alerting:
  alertmanagers:
    - static_configs: [{targets: ['tocsin:9093']}]
