on_call:
  people:
    ana: {notify: [{receiver: pager, matchers: [severity=warning]}]}
  schedules:
    primary: {fallback: pager, rotations: [{people: [ana], start: '2020-01-06T09:00', length: 1w}]}
outbox:
  receivers:
    on-call: {escalations: [{schedule: primary, after: 0s}]}
