on_call:
  people:
    ana: {notify: [{receiver: ana-call}, {receiver: ana-sms, after: 10m}]}
    ben: {notify: [{receiver: ben-push}]}
    cleo: {notify: [{receiver: cleo-push}]}
  schedules:
    db:
      location: Europe/Berlin
      fallback: lead
      rotations: [{people: [ana, ben, cleo], start: 2027-03-22 09:00, length: 1w}]
    web: {fallback: lead, calendar: {url_file: absent}}
outbox:
  defaults: {fallback: {receiver: lead, after: 2m}}
  receivers:
    pager:
      escalations: [{schedule: db, after: 0s}, {schedule: db, next: true, after: 15m}, {receiver: lead, after: 30m}]
    web-pager: {escalations: [{schedule: web, after: 0s}]}
