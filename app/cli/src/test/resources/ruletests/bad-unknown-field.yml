rule_files: []
tests:
  - input_serie: [{series: 'a', values: '1'}]
