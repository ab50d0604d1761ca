# The part of the section `evaluation` in tocsin.yml that has its own reader.
per_source: [{file: a.yml, labels: [a]}]
