# The keys of a rule test file that need tocsin_config, and have their own reader.
alertmanager_config: alertmanager.yml
tocsin_config: tocsin.yml
tests:
  - input_acks: [{from: 1m}]
    input_overrides: [{schedule: a, add: a, until: 1h}]
    input_failures: [{receiver: a, until: 1h}]
    input_pings: [{heartbeat: a}]
    paging_test: [{to: 1h}]
