# `tocsin demo --cluster` sends the samples of a simulated fleet by remote write.
rule_files: [rules.yml]
