# ProblemScenario empties this file.
groups: [{name: removed, rules: [{record: removed, expr: vector(1)}]}]
