# `tocsin demo --cluster` sends the samples of a simulated fleet by remote write.
rule_files: [rules.yml]

# The shifts are short, so that a handoff is soon seen. An unacknowledged alert then pages the other person.
on_call:
  people:
    ana: {notify: [{receiver: ana-phone}]}
    ben: {notify: [{receiver: ben-phone}]}
  schedules:
    fleet:
      location: UTC
      fallback: team-chat
      rotations: [{people: [ana, ben], start: '2026-01-01T00:00', length: 2m}]
outbox:
  receivers:
    pager:
      escalations: [{schedule: fleet, after: 0s}]
