rule_files: [later-expression.yml]
