# The parts of the section `evaluation` in tocsin.yml that have their own readers.
per_source: [{file: a.yml, labels: [a]}]
