alertmanager_config: alertmanager.yml
tocsin_config: tocsin.yml
tests:
  - name: an alert that nobody acknowledges takes every step
    start_timestamp: &anas-week 2027-03-28T03:00:00+02:00
    input_alerts: &down [{labels: {alertname: Down}}]
    paging_test:
      - to: 1h
        exp_pages:
          - {at: 30s, person: ana, receiver: ana-call}
          - {at: 10m30s, person: ana, receiver: ana-sms}
          - {at: 15m30s, person: ben}
          - {at: 30m30s, receiver: lead}

  - name: a handoff pages the new person
    start_timestamp: 2027-03-29T08:55:00+02:00
    input_alerts: *down
    paging_test: [{to: 15m, exp_pages: [{at: 30s, person: ana}, {at: 5m, person: ben}]}]
    notification_test:
      - {receiver: ana-call, to: 15m, exp_notifications: [{texts: {'{{ onCall "db" }}': '[ana]'}}]}

  - name: an acknowledgement stops the steps until it ends
    start_timestamp: &bens-week 2027-03-30T03:00:00Z
    input_alerts: *down
    input_acks: [{from: 2m, until: 1h}]
    paging_test: [{to: 70m, exp_pages: [{at: 30s, person: ben}, {at: 1h, person: ben}]}]

  - name: a call that is not answered starts the next step
    start_timestamp: *anas-week
    input_alerts: *down
    input_failures: [{receiver: ana-call, kind: not-answered}]
    paging_test: [{to: 15m, exp_pages: [{at: 1m30s, receiver: ana-sms}]}]

  - name: an unreachable person counts as nobody
    start_timestamp: *anas-week
    input_alerts: *down
    input_failures: [{receiver: ana-call}, {receiver: ana-sms, kind: not-delivered}]
    paging_test: [{to: 2m, exp_pages: [{at: 35s, receiver: lead}]}]

  - name: the outbox's fallback covers a step
    start_timestamp: *bens-week
    input_alerts: *down
    input_failures: [{receiver: ben-push, kind: unavailable}]
    paging_test: [{to: 4m, exp_pages: [{at: 2m30s, receiver: lead}]}]

  - name: a built-in alert says that nobody was reached
    start_timestamp: *bens-week
    input_alerts: *down
    input_failures: [{receiver: ben-push}, {receiver: cleo-push}, {receiver: lead}]
    paging_test: [{to: 40m, labels: {alertname: TocsinPagingFailed}, exp_pages: [{receiver: operations}]}]

  - name: a test that asks for them gets the alerts about problems
    start_timestamp: *bens-week
    problem_alerts: true
    input_alerts: &sms [{labels: {alertname: Down, service: sms}}]
    input_failures: [{receiver: ana-sms}]
    paging_test: [{to: 10m, labels: {alertname: TocsinReceiverFailing}, exp_pages: [{person: ben}]}]

  - name: any other test does not
    start_timestamp: *bens-week
    input_alerts: *sms
    input_failures: [{receiver: ana-sms}]
    paging_test: [{to: 10m, labels: {alertname: TocsinReceiverFailing}, exp_pages: []}]

  - name: after a silence the person on call is paged first
    start_timestamp: *bens-week
    input_alerts: *down
    input_silences: [{matchers: ['alertname="Down"'], from: 2m, until: 1h}]
    paging_test: [{from: 2m, to: 70m, exp_pages: [{person: ben}]}]

  - name: after a short recovery the person on call is paged first
    start_timestamp: *bens-week
    input_alerts: [{labels: {alertname: Down}, until: 41m}, {labels: {alertname: Down}, from: 43m}]
    input_acks: [{from: 2m}]
    paging_test: [{from: 2m, to: 55m, exp_pages: [{person: ben}]}]

  - name: a group whose pods are replaced escalates
    start_timestamp: *bens-week
    input_alerts:
      - {labels: {alertname: Down, pod: a}, until: 9m}
      - {labels: {alertname: Down, pod: b}, from: 8m}
    paging_test: [{from: 11m, to: 20m, exp_pages: [{at: 15m30s, person: cleo}]}]

  - name: whoever asked for cover is not the backup
    start_timestamp: *anas-week
    input_alerts: *down
    input_overrides: [{schedule: db, add: ben, remove: ana, until: 6h}]
    paging_test: [{to: 20m, exp_pages: [{person: ben}, {person: cleo}]}]

  - name: tomorrow's override does not change tonight's backup
    start_timestamp: *bens-week
    input_alerts: *down
    input_overrides: [{schedule: db, add: ana, remove: ben, from: 1d, until: 2d}]
    paging_test: [{to: 20m, exp_pages: [{person: ben}, {person: cleo}]}]

  - name: a partial recovery is sent, and pages nobody
    start_timestamp: *bens-week
    input_alerts:
      - {labels: {alertname: DiskFull, instance: db1}, until: 8m}
      - {labels: {alertname: DiskFull, instance: db2}}
    input_acks: [{labels: {alertname: DiskFull}, from: 2m}]
    paging_test: [{from: 2m, to: 1h, exp_pages: []}]
    notification_test: [{receiver: ben-push, from: 2m, to: 1h, exp_notifications: [{resolved: [{instance: db1}]}]}]

  - name: a storm sends few SMS
    start_timestamp: *anas-week
    input_alerts:
      - {labels: {alertname: A, service: sms}}
      - {labels: {alertname: B, service: sms}}
      - {labels: {alertname: C, service: sms}}
      - {labels: {alertname: D, service: sms}}
    paging_test: [{to: 10m, exp_pages: [{at: 30s, person: ana}, {at: 45s, person: ana}]}]

  - name: a calendar is read from a file
    start_timestamp: *anas-week
    input_calendars: [{schedule: web, file: web.ics}]
    input_alerts: [{labels: {alertname: Down, service: web}}]
    paging_test: [{to: 10m, exp_pages: [{person: cleo}]}]
