# The first member lacks this group, and so is listed as outdated.
groups: [{name: second, rules: [{record: second, expr: vector(1)}]}]
