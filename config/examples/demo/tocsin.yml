# Settings that alertmanager.yml does not have.
rule_files: [rules.yml]

# This member's own metrics are stored as samples, so that there is something to evaluate.
self_scrape:
  interval: 2s
