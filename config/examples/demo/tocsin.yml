# `tocsin demo` sends the samples of a simulated fleet by remote write.
rule_files: [rules.yml]

# Ana and Ben take turns, two days each.
on_call:
  people:
    ana: {notify: [{receiver: ana-phone}]}
    ben: {notify: [{receiver: ben-phone}]}
  schedules:
    fleet:
      location: UTC
      fallback: team-chat
      rotations: [{people: [ana, ben], start: '2026-01-01T09:00', length: 2d}]
outbox:
  receivers:
    pager:
      escalations: [{schedule: fleet, after: 0s}]

# Each member's own metrics are stored as samples too.
self_scrape:
  interval: 10s
