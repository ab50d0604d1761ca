paths:
  /api/tocsin/v1/acks:
    post:
      summary: Acknowledge alerts
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                fingerprint: {type: string}
                matchers: {type: array, items: {type: string}, description: "Applies if there is no fingerprint. At most 1,000 alerts may match"}
                createdBy: {type: string, description: Required without authentication}
                comment: {type: string}
                duration: {type: string, description: At most 30d}
                group: {type: boolean, description: "Take the groups of these alerts, and keep the acknowledgements of others"}
            example: {matchers: ["alertname=\"DiskFull\""], createdBy: ops, duration: "4h"}
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Acknowledgement"}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
    get:
      summary: List acknowledged alerts
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Acknowledgement"}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/acks/{fingerprint}:
    delete:
      summary: Remove an acknowledgement
      parameters: [{name: by, in: query, description: The user; required without authentication, schema: {type: string}}]
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Acknowledgement"}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/recurring-silences:
    post:
      summary: Create or replace a recurring silence
      description: Responds with 409 if the name is taken and `replace` is not set, or if tocsin.yml defines it.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RecurringSilence"}
            example:
              name: backup
              matchers: ["job=db"]
              timeIntervals: [{weekdays: ["monday:friday"], times: [{start_time: "03:00", end_time: "05:00"}], location: Europe/Berlin}]
              createdBy: ops
              comment: Nightly backup
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: object, required: [name], properties: {name: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
    get:
      summary: List recurring silences
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/RecurringSilence"}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/recurring-silences/{name}:
    delete:
      summary: Delete a recurring silence and expire its occurrences
      description: Responds with 409 if tocsin.yml defines it.
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: object, required: [name], properties: {name: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/problems:
    get:
      summary: List what is wrong now
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Problem"}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/problems/{id}/retire:
    post:
      summary: End the alarm about something that is gone on purpose
      x-example-status: 404
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Problem"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/sources:
    get:
      summary: List the senders of samples
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Sources"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/heartbeats:
    get:
      summary: List heartbeats
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {type: object, properties: {name: {type: string}, state: {type: string, enum: [waiting, ok, missing]}, lastPingAt: {type: string, format: date-time}, dueAt: {type: string, format: date-time}}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/heartbeats/{name}/ping:
    get:
      summary: Ping a heartbeat
      description: The heartbeat's own token can replace the role.
      x-role: sender
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: object, properties: {name: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
    post:
      summary: Ping a heartbeat
      x-role: sender
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: object, properties: {name: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
    put:
      summary: Ping a heartbeat
      x-role: sender
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: object, properties: {name: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
    patch:
      summary: Ping a heartbeat
      x-role: sender
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: object, properties: {name: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/heartbeats/{name}/fail:
    post:
      summary: Report that a heartbeat's job has failed
      description: Its alert fires at once, until the next ping. The heartbeat's own token can replace the role.
      x-role: sender
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: object, properties: {name: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /v2/heartbeats/{name}/ping:
    get:
      summary: Ping a heartbeat on Opsgenie's path
      description: The heartbeat's own token can replace the role.
      x-role: sender
      responses:
        "202": {description: OK, content: {application/json: {schema: {type: object, properties: {result: {type: string}, took: {type: number}, requestId: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
    post:
      summary: Ping a heartbeat on Opsgenie's path
      x-role: sender
      responses:
        "202": {description: OK, content: {application/json: {schema: {type: object, properties: {result: {type: string}, took: {type: number}, requestId: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
    put:
      summary: Ping a heartbeat on Opsgenie's path
      x-role: sender
      responses:
        "202": {description: OK, content: {application/json: {schema: {type: object, properties: {result: {type: string}, took: {type: number}, requestId: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
    patch:
      summary: Ping a heartbeat on Opsgenie's path
      x-role: sender
      responses:
        "202": {description: OK, content: {application/json: {schema: {type: object, properties: {result: {type: string}, took: {type: number}, requestId: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/schedules:
    get:
      summary: List who is on call
      description: "`until` is absent if nothing changes within a year. `next` takes over, and `backup` is whom a step with `next: true` pages."
      parameters: [{name: at, in: query, description: "Default: now", schema: {type: string}}]
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {type: object, properties: {name: {type: string}, until: {type: string, format: date-time}, onCall: {type: array, items: {type: string}}, next: {type: array, items: {type: string}}, backup: {type: array, items: {type: string}}}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/schedules/{name}/shifts:
    get:
      summary: List the shifts of a schedule
      description: They are cut off at the ends of the period, which can last a year.
      parameters: [{name: since, in: query, description: "Default: now", schema: {type: string}}, {name: until, in: query, description: "Default: four weeks later", schema: {type: string}}]
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {type: object, properties: {person: {type: string}, startsAt: {type: string, format: date-time}, endsAt: {type: string, format: date-time}, source: {type: string}}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/schedules/{name}/open:
    get:
      summary: List the groups that a handoff would pass on
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {type: object, required: [labels, title, responders, note], properties: {labels: {type: object, additionalProperties: {type: string}}, title: {type: string}, responders: {type: string}, note: {type: string}}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/schedules/{name}/calendar.ics:
    get:
      summary: Export the shifts as a calendar
      description: The schedule's `export_token` can replace the role.
      parameters: [{name: person, in: query, description: "Default: everybody", schema: {type: string}}, {name: token, in: query, schema: {type: string}}]
      responses:
        "200": {description: OK, content: {text/calendar: {schema: {type: string}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/schedules/away:
    post:
      summary: Remove or replace a person in all their schedules for a time
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [person, endsAt], properties: {person: {type: string}, cover: {type: string}, startsAt: {type: string}, endsAt: {type: string}, comment: {type: string}, createdBy: {type: string}}}
            example: {person: ana, cover: ben, endsAt: "2100-01-01T00:00:00Z", comment: Holiday}
      responses:
        "201": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/ShiftChanges"}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/schedules/{name}/overrides:
    post:
      summary: Add, remove or replace a person for a time
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, properties: {add: {type: string}, remove: {type: string}, startsAt: {type: string}, endsAt: {type: string}, comment: {type: string}, createdBy: {type: string}}}
            example: {add: ben, remove: ana, endsAt: "2100-01-01T00:00:00Z", comment: Holiday}
      responses:
        "201": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/ShiftChanges"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
    get:
      summary: List current and future overrides
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {type: object, properties: {id: {type: string}, add: {type: string}, remove: {type: string}, startsAt: {type: string, format: date-time}, endsAt: {type: string, format: date-time}, comment: {type: string}, createdBy: {type: string}}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/schedules/{name}/overrides/{id}:
    delete:
      summary: End an override
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: object, properties: {id: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/silence-policy:
    get:
      summary: Get the silence policy and notices
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/SilencePolicy"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/config/rules/versions:
    get:
      summary: List the versions of a stored rule group
      description: Needs --web.enable-config-api. X-Scope-OrgID names the tenant.
      parameters:
        - {name: namespace, in: query, required: true, description: "The namespace", schema: {type: string}, example: examples}
        - {name: group, in: query, required: true, description: "The group's name", schema: {type: string}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/ConfigVersions"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/config/rules/diff:
    get:
      summary: Compare two versions of a stored rule group
      description: Needs --web.enable-config-api. X-Scope-OrgID names the tenant.
      parameters:
        - {name: namespace, in: query, required: true, description: "The namespace", schema: {type: string}, example: examples}
        - {name: group, in: query, required: true, description: "The group's name", schema: {type: string}}
        - {name: from, in: query, description: "The old version; defaults to the one before the new", schema: {type: string}}
        - {name: to, in: query, description: "The new version; defaults to the current one", schema: {type: string}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/ConfigDifference"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/config/rules/rollback:
    post:
      summary: Restore a version of a stored rule group
      description: Needs --web.enable-config-api. X-Scope-OrgID names the tenant.
      parameters:
        - {name: namespace, in: query, required: true, description: "The namespace", schema: {type: string}, example: examples}
        - {name: group, in: query, required: true, description: "The group's name", schema: {type: string}}
        - {name: version, in: query, required: true, description: "The version to restore", schema: {type: string}}
        - {name: base, in: query, description: "The version that must still be current, or the response is 409", schema: {type: string}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: object, required: [id], properties: {id: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/config/alertmanager/versions:
    get:
      summary: List the versions of the uploaded Alertmanager configuration
      description: Needs --web.enable-config-api. X-Scope-OrgID names the tenant.
      x-role: admin
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/ConfigVersions"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/config/alertmanager/diff:
    get:
      summary: Compare two versions of the uploaded Alertmanager configuration
      description: Needs --web.enable-config-api. X-Scope-OrgID names the tenant.
      x-role: admin
      parameters:
        - {name: from, in: query, description: "The old version; defaults to the one before the new", schema: {type: string}}
        - {name: to, in: query, description: "The new version; defaults to the current one", schema: {type: string}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/ConfigDifference"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/config/alertmanager/rollback:
    post:
      summary: Restore a version of the uploaded Alertmanager configuration
      description: Needs --web.enable-config-api. X-Scope-OrgID names the tenant.
      x-role: admin
      parameters:
        - {name: version, in: query, required: true, description: "The version to restore", schema: {type: string}}
        - {name: base, in: query, description: "The version that must still be current, or the response is 409", schema: {type: string}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: object, required: [id], properties: {id: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/config/on-call:
    put:
      summary: Replace a tenant's on_call and outbox sections
      description: Needs --web.enable-config-api. X-Scope-OrgID names the tenant.
      x-role: admin
      requestBody: {required: true, content: {application/yaml: {schema: {type: string}, example: "on_call: {heartbeats: {nightly: {timeout: 25h}}}"}}}
      responses:
        "200": {description: OK}
        default: {$ref: "#/components/responses/TocsinError"}
    get:
      summary: Get a tenant's on_call and outbox sections with their secrets
      description: Needs --web.enable-config-api. X-Scope-OrgID names the tenant.
      x-role: admin
      responses:
        "200": {description: OK, content: {application/yaml: {}}}
        default: {$ref: "#/components/responses/TocsinError"}
    delete:
      summary: Delete a tenant's on_call and outbox sections
      description: Needs --web.enable-config-api. X-Scope-OrgID names the tenant.
      x-role: admin
      responses:
        "200": {description: OK}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/config/on-call/versions:
    get:
      summary: List the versions of the uploaded on-call configuration
      description: Needs --web.enable-config-api. X-Scope-OrgID names the tenant.
      x-role: admin
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/ConfigVersions"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/config/on-call/diff:
    get:
      summary: Compare two versions of the uploaded on-call configuration
      description: Needs --web.enable-config-api. X-Scope-OrgID names the tenant.
      x-role: admin
      parameters:
        - {name: from, in: query, description: "The old version; defaults to the one before the new", schema: {type: string}}
        - {name: to, in: query, description: "The new version; defaults to the current one", schema: {type: string}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/ConfigDifference"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/config/on-call/rollback:
    post:
      summary: Restore a version of the uploaded on-call configuration
      description: Needs --web.enable-config-api. X-Scope-OrgID names the tenant.
      x-role: admin
      parameters:
        - {name: version, in: query, required: true, description: "The version to restore", schema: {type: string}}
        - {name: base, in: query, description: "The version that must still be current, or the response is 409", schema: {type: string}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: object, required: [id], properties: {id: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/cluster:
    get:
      summary: "Get members, clock skew and replication lag"
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Cluster"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/explain:
    get:
      summary: "Explain one alert by fingerprint, or rules and alerts by filter"
      parameters:
        - {name: filter, in: query, description: Label matchers that must all match, schema: {type: array, items: {type: string}}, example: [alertname=DiskFull]}
        - {name: fingerprint, in: query, description: An alert's fingerprint, schema: {type: string}}
        - {name: receiver, in: query, description: "A receiver's name, to explain what it got in the last 24 hours", schema: {type: string}}
        - {name: at, in: query, description: "A past time: RFC 3339, a local time, or a duration before now", schema: {type: string}}
        - {name: timeZone, in: query, description: "The zone of local times; defaults to UTC", schema: {type: string}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {oneOf: [{$ref: "#/components/schemas/ExplainReport"}, {$ref: "#/components/schemas/Explanation"}]}}}}
        "404": {description: Nothing matches, content: {application/json: {schema: {$ref: "#/components/schemas/UnknownAlert"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/history:
    get:
      summary: "List the newest events, oldest first"
      parameters:
        - {name: filter, in: query, description: Label matchers that must all match, schema: {type: array, items: {type: string}}}
        - {name: fingerprint, in: query, description: An alert's fingerprint, schema: {type: string}}
        - {name: receiver, in: query, description: A regular expression for the receiver's name, schema: {type: string}}
        - {name: event, in: query, description: Event kinds, schema: {type: array, items: {type: string}}}
        - {name: since, in: query, description: "The start: RFC 3339, a local time, or a duration before now", schema: {type: string}}
        - {name: until, in: query, description: "The end", schema: {type: string}}
        - {name: timeZone, in: query, description: "The zone of local times; defaults to UTC", schema: {type: string}}
        - {name: limit, in: query, description: The number of newest events, schema: {type: integer, default: 500, maximum: 10000}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Event"}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/history/events:
    get:
      summary: "Get a page of events, newest first"
      parameters:
        - {name: filter, in: query, description: Label matchers that must all match, schema: {type: array, items: {type: string}}}
        - {name: fingerprint, in: query, description: An alert's fingerprint, schema: {type: string}}
        - {name: receiver, in: query, description: A regular expression for the receiver's name, schema: {type: string}}
        - {name: event, in: query, description: Event kinds, schema: {type: array, items: {type: string}}}
        - {name: since, in: query, description: "The start: RFC 3339, a local time, or a duration before now", schema: {type: string}}
        - {name: until, in: query, description: "The end", schema: {type: string}}
        - {name: timeZone, in: query, description: "The zone of local times; defaults to UTC", schema: {type: string}}
        - {name: limit, in: query, description: The number of newest events, schema: {type: integer, default: 500, maximum: 10000}}
        - {name: cursor, in: query, description: "The value of next from the previous page", schema: {type: string}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/EventPage"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/history/export:
    get:
      summary: "Download all matching events"
      parameters:
        - {name: filter, in: query, description: Label matchers that must all match, schema: {type: array, items: {type: string}}}
        - {name: fingerprint, in: query, description: An alert's fingerprint, schema: {type: string}}
        - {name: receiver, in: query, description: A regular expression for the receiver's name, schema: {type: string}}
        - {name: event, in: query, description: Event kinds, schema: {type: array, items: {type: string}}}
        - {name: since, in: query, description: "The start: RFC 3339, a local time, or a duration before now", schema: {type: string}}
        - {name: until, in: query, description: "The end", schema: {type: string}}
        - {name: timeZone, in: query, description: "The zone of local times; defaults to UTC", schema: {type: string}}
        - {name: format, in: query, description: "CSV has one row for each alert of each event", schema: {type: string, enum: [json, csv]}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/EventPage"}}, text/csv: {schema: {type: string}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/history/timeline:
    get:
      summary: "Get the timeline of an incident"
      description: "Oldest first, folded and without bookkeeping. Without `since`, it has the last incident of the matching alerts."
      parameters:
        - {name: filter, in: query, description: Label matchers that must all match, schema: {type: array, items: {type: string}}}
        - {name: fingerprint, in: query, description: An alert's fingerprint, schema: {type: string}}
        - {name: receiver, in: query, description: A regular expression for the receiver's name, schema: {type: string}}
        - {name: since, in: query, description: "The start: RFC 3339, a local time, or a duration before now", schema: {type: string}}
        - {name: until, in: query, description: "The end", schema: {type: string}}
        - {name: timeZone, in: query, description: "The zone of local times; defaults to UTC", schema: {type: string}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: object, required: [warnings, rows, markdown], properties: {warnings: {type: array, items: {type: string}}, markdown: {type: string}, rows: {type: array, items: {type: object, required: [at, lastAt, type, alerts, receiver, summary, count], properties: {at: {type: string, format: date-time}, lastAt: {type: string, format: date-time}, type: {type: string}, alerts: {type: string}, receiver: {type: string}, summary: {type: string}, count: {type: integer}}}}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/noise:
    get:
      summary: "Get the noise report"
      parameters:
        - {name: since, in: query, description: "The start: RFC 3339, a local time, or a duration before now", schema: {type: string}}
        - {name: until, in: query, description: "The end", schema: {type: string}}
        - {name: timeZone, in: query, description: "The zone of local times; defaults to UTC", schema: {type: string}}
        - {name: night, in: query, description: "Defaults to 22:00-06:00", schema: {type: string}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/NoiseReport"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/history/alerts:
    get:
      summary: List the fingerprints of current and past alerts
      parameters: [{name: filter, in: query, description: Label matchers that must all match, schema: {type: array, items: {type: string}}}]
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {type: string}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/notes:
    post:
      summary: Add a note to firing alerts
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [text]
              properties:
                text: {type: string}
                group: {type: boolean, description: Add it to all alerts of their groups}
                createdBy: {type: string, description: Required without authentication}
                fingerprint: {type: string}
                matchers: {type: array, items: {type: string}, description: Applies if there is no fingerprint}
            example: {matchers: ["alertname=\"DiskFull\""], createdBy: ops, text: Deleting old logs}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Note"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
    get:
      summary: List the notes on firing alerts
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Note"}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/pages:
    post:
      summary: "Page a receiver, a person or a schedule until somebody acknowledges"
      description: A fingerprint or matchers name the alert that it is about, if there is one.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [receiver, note]
              properties:
                receiver: {type: string}
                note: {type: string}
                createdBy: {type: string, description: Required without authentication}
                fingerprint: {type: string}
                matchers: {type: array, items: {type: string}, description: Applies if there is no fingerprint}
            example: {receiver: database, createdBy: ops, note: "Is the primary up?"}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/ManualPage"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
    get:
      summary: List the open and the recently answered pages
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/ManualPage"}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /v2/enqueue:
    post:
      summary: Send an event in the format of PagerDuty's Events API v2
      description: The key of an entry in `event_senders`, as `routing_key` or in the header `X-Routing-Key`, replaces the login. Repeat the event after status 429 or 5xx.
      x-role: none
      x-example-status: 400
      requestBody: {required: true, content: {application/json: {schema: {type: object}, example: {routing_key: KEY, event_action: resolve, dedup_key: shop}}}}
      responses:
        "202": {description: Stored, content: {application/json: {schema: {type: object, properties: {status: {type: string}, message: {type: string}, dedup_key: {type: string}}}}}}
        default: {description: Not stored, content: {application/json: {schema: {type: object, properties: {status: {type: string}, message: {type: string}, errors: {type: array, items: {type: string}}}}}}}
  /v2/change/enqueue:
    post:
      summary: Send a change event in PagerDuty's format
      description: It needs the same key as an event, and is not stored.
      x-role: none
      x-example-status: 400
      requestBody: {required: true, content: {application/json: {schema: {type: object}, example: {routing_key: KEY, payload: {summary: Deployed the shop}}}}}
      responses:
        "202": {description: Accepted, content: {application/json: {schema: {type: object, properties: {status: {type: string}, message: {type: string}, dedup_key: {type: string}}}}}}
        default: {description: Refused, content: {application/json: {schema: {type: object, properties: {status: {type: string}, message: {type: string}, errors: {type: array, items: {type: string}}}}}}}
  /api/tocsin/v1/events:
    post:
      summary: Send the webhook of Alertmanager or Grafana
      description: The key of an entry in `event_senders`, as a bearer token, replaces the login. The response names that entry.
      x-role: none
      x-example-status: 401
      requestBody: {required: true, content: {application/json: {schema: {type: object}, example: {alerts: [{status: firing, labels: {alertname: ShopDown}}]}}}}
      responses:
        "202": {description: OK, content: {application/json: {schema: {type: object, required: [name], properties: {name: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/events/{fingerprint}/resolve:
    post:
      summary: End an alert of an event sender
      x-example-status: 404
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: object, required: [name], properties: {name: {type: string}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/events/resolve:
    post:
      summary: End all alerts of event senders that match
      x-example-status: 404
      parameters:
        - {name: filter, in: query, required: true, description: Label matchers that must all match, schema: {type: array, items: {type: string}}, example: [event_sender=retired]}
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: object, required: [alerts], properties: {alerts: {type: integer}}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/inbox:
    post:
      summary: Send a notification to the built-in receiver
      description: The body is a webhook notification of at most 256 KiB. It is only shown, and pages nobody.
      requestBody: {required: true, content: {application/json: {schema: {type: object}, example: {receiver: team, status: firing, alerts: []}}}}
      responses: {"200": {description: OK, content: {text/plain: {schema: {type: string}}}}, default: {$ref: "#/components/responses/TocsinError"}}
    get:
      summary: List the last 100 notifications of the built-in receiver
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: array
                items:
                  type: object
                  required: [at, receiver, status, title, message]
                  properties:
                    at: {type: string, format: date-time}
                    receiver: {type: string}
                    status: {type: string}
                    title: {type: string}
                    message: {}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/outbox:
    get:
      summary: List undelivered notifications
      parameters:
        - {name: state, in: query, description: The state of the entries, schema: {type: string, enum: [pending, dead]}}
        - {name: receiver, in: query, description: A receiver name, schema: {type: string}, example: team}
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/OutboxEntry"}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
    delete:
      summary: Discard undelivered notifications
      description: Requires state or receiver.
      parameters:
        - {name: state, in: query, description: The state of the entries, schema: {type: string, enum: [pending, dead]}}
        - {name: receiver, in: query, description: A receiver name, schema: {type: string}, example: team}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/OutboxCount"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/outbox/retry:
    post:
      summary: Retry undelivered notifications
      parameters:
        - {name: state, in: query, description: The state of the entries, schema: {type: string, enum: [pending, dead]}}
        - {name: receiver, in: query, description: A receiver name, schema: {type: string}, example: team}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/OutboxCount"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/outbox/{id}:
    get:
      summary: Get an undelivered notification
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/OutboxEntry"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
    delete:
      summary: Discard an undelivered notification
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/OutboxCount"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/outbox/{id}/retry:
    post:
      summary: Retry an undelivered notification
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/OutboxCount"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/receivers:
    get:
      summary: Get the health of each integration
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/IntegrationHealth"}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/receivers/steps:
    get:
      summary: List whom each receiver would page for a new alert
      parameters: [{name: name, in: query, description: "Default: all receivers", schema: {type: string}}, {name: at, in: query, description: "Default: now", schema: {type: string}}, {name: label, in: query, description: "A label of the alert, as name=value; repeatable. Without any, every step is listed", schema: {type: string}}]
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/ReceiverSteps"}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/receivers/test:
    post:
      summary: Send a test notification (the name may contain slashes)
      parameters: [{name: name, in: query, required: true, description: A receiver name, schema: {type: string}, example: team}]
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/TestResult"}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/receivers/{name}/test:
    post:
      summary: Send a test notification
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/TestResult"}}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/template/data:
    get:
      summary: Get a group's template data
      x-role: editor
      parameters: [{name: group, in: query, required: true, description: A group key, schema: {type: string}, example: "{}:{alertname=\"DiskFull\"}"}]
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/TemplateData"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/template/render:
    post:
      summary: Render a template for a group
      parameters:
        - {name: group, in: query, required: true, description: A group key, schema: {type: string}, example: "{}:{alertname=\"DiskFull\"}"}
        - {name: type, in: query, description: The escaping; defaults to text, schema: {type: string, enum: [text, html]}}
      requestBody: {required: true, content: {text/plain: {schema: {type: string}, example: "{{ .Status }}"}}}
      responses: {"200": {description: OK, content: {text/plain: {}}}, default: {$ref: "#/components/responses/TocsinError"}}
  /api/tocsin/v1/rules/evaluations:
    get:
      summary: List recent rule evaluations
      parameters:
        - {name: group, in: query, description: A group name, schema: {type: string}}
        - {name: file, in: query, description: A rule file, schema: {type: string}}
        - {name: rule, in: query, description: A rule name, schema: {type: string}}
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema: {type: object, required: [groups], properties: {groups: {type: array, items: {$ref: "#/components/schemas/GroupEvaluations"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/rules/report:
    get:
      summary: List rules that need attention
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                required: [failing, matchNothing, neverFired, cycles, quarantined]
                properties:
                  failing: {type: array, items: {$ref: "#/components/schemas/RuleFinding"}}
                  matchNothing: {type: array, items: {$ref: "#/components/schemas/RuleFinding"}}
                  neverFired: {type: array, items: {$ref: "#/components/schemas/RuleFinding"}}
                  cycles: {type: array, items: {type: array, items: {type: string}}}
                  quarantined:
                    type: array
                    items:
                      type: object
                      required: [file, since, lastGoodVersionRuns, reason]
                      properties:
                        file: {type: string}
                        since: {type: string, format: date-time}
                        lastGoodVersionRuns: {type: boolean}
                        reason: {type: string}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/replay:
    post:
      summary: Start a replay of rules and routing
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [from]
              properties:
                from: {type: string, format: date-time}
                to: {type: string, format: date-time, description: Defaults to now. At most a year after from}
                rules: {type: string, description: The text of a rule file; defaults to the loaded rules}
                file: {type: string, description: The loaded file that rules replaces; defaults to all}
                ruleFiles: {type: object, additionalProperties: {type: string}, description: "Texts by path. Each replaces the loaded file that it is, or is added"}
                config: {type: string, description: The text of an alertmanager.yml}
                settings: {type: string, description: "The text of a tocsin.yml. Its people, rotations and outbox are used"}
                files: {type: object, description: "What `tocsin replay` adds about a change. Its fields may change in any version"}
                compare: {type: boolean, description: Also replay the current configuration}
                night: {type: string, description: "Defaults to 22:00-06:00"}
                timeZone: {type: string, description: Defaults to UTC}
            example: {from: "2026-01-01T00:00:00Z", to: "2026-01-01T00:00:10Z", compare: true}
      responses:
        "202": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Replay"}}}}
        "429": {description: Too many replays are waiting, content: {application/json: {schema: {$ref: "#/components/schemas/Refusal"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
    get:
      summary: List replays
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema: {type: object, required: [replays], properties: {replays: {type: array, items: {$ref: "#/components/schemas/Replay"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/replay/{id}:
    get:
      summary: Get a replay's progress and report
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Replay"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
    delete:
      summary: Cancel a replay
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Replay"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/replay/{id}/report.html:
    get:
      summary: Get a replay's report as a page
      responses:
        "200": {$ref: "#/components/responses/Page"}
        "409": {description: "The replay is waiting or running, has failed or was cancelled", content: {application/json: {schema: {$ref: "#/components/schemas/Replay"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/replay/{id}/report.md:
    get:
      summary: Get a replay's report as Markdown
      responses:
        "200": {description: OK, content: {text/markdown: {schema: {type: string}}}}
        "409": {description: "The replay is waiting or running, has failed or was cancelled", content: {application/json: {schema: {$ref: "#/components/schemas/Replay"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/replay/{id}/report.txt:
    get:
      summary: Get a replay's report as text
      responses:
        "200": {description: OK, content: {text/plain: {schema: {type: string}}}}
        "409": {description: "The replay is waiting or running, has failed or was cancelled", content: {application/json: {schema: {$ref: "#/components/schemas/Replay"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/shadow:
    get:
      summary: Compare shadow notifications with Alertmanager's
      parameters:
        - {name: since, in: query, description: How far back to compare; defaults to 7d, schema: {type: string}}
        - {name: tolerance, in: query, description: The delay that still counts as matching; defaults to 30s, schema: {type: string}}
        - name: result
          in: query
          description: List only notifications with this result
          schema: {type: string, enum: [matching, missing, extra, late, pending, deliberate]}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/ShadowReport"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/shadow/rules:
    get:
      summary: Compare rules in shadow mode with those of Prometheus or vmalert
      parameters:
        - {name: since, in: query, description: How far back to count findings that have ended; defaults to 1d, schema: {type: string}}
        - {name: group, in: query, description: Report only the rule group with this name, schema: {type: string}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/ShadowRulesReport"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/shadow/webhook:
    post:
      summary: Receive a copy of an Alertmanager notification
      description: Outside shadow mode it is discarded.
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object}
            example: {receiver: team, groupKey: "{}:{}", alerts: [{status: firing, labels: {alertname: DiskFull}}]}
      responses: {"204": {description: OK}, default: {$ref: "#/components/responses/TocsinError"}}
  /api/tocsin/v1/slack/actions:
    post:
      summary: Receive a click on a Slack button
      description: Slack authenticates with the headers X-Slack-Signature and X-Slack-Request-Timestamp. The status is 404 if no receiver has buttons.
      x-role: none
      x-example-status: 404
      requestBody:
        required: true
        content: {application/x-www-form-urlencoded: {schema: {type: object, properties: {payload: {type: string}}}, example: {payload: "{}"}}}
      responses:
        "200": {description: Accepted. The result is sent to Slack}
        "401": {description: The signature or timestamp is invalid, content: {application/json: {schema: {$ref: "#/components/schemas/Refusal"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/twilio:
    post:
      summary: Receive a key or an SMS from Twilio
      description: Twilio authenticates with the header X-Twilio-Signature. The status is 404 if no receiver has a callback_url.
      x-role: none
      x-example-status: 404
      requestBody:
        required: true
        content: {application/x-www-form-urlencoded: {schema: {type: object, properties: {CallSid: {type: string}, Digits: {type: string}, From: {type: string}, Body: {type: string}}}, example: {CallSid: CA1, Digits: "1"}}}
      responses:
        "200": {description: TwiML with the response for the person, content: {text/xml: {}}}
        "401": {description: The signature is invalid, content: {application/json: {schema: {$ref: "#/components/schemas/Refusal"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
  /api/tocsin/v1/backup:
    post:
      summary: Download a backup
      x-role: admin
      parameters: [{name: samples, in: query, description: "Whether to include samples. Without it, they are included unless the member cannot capture them", schema: {type: boolean}}]
      responses:
        "200": {description: OK, content: {application/zip: {}}}
        "409": {description: Another backup is in progress, content: {application/json: {schema: {$ref: "#/components/schemas/Refusal"}}}}
        default: {$ref: "#/components/responses/TocsinError"}
components:
  responses:
    TocsinError:
      description: "400 or 422 for invalid input, 404 for an unknown object, 503 under overload"
      content: {application/json: {schema: {$ref: "#/components/schemas/Refusal"}}, text/plain: {}}
  schemas:
    Refusal: {type: object, required: [error], properties: {error: {type: string}}}
    ConfigVersions:
      type: object
      required: [versions]
      properties:
        versions:
          type: array
          description: Newest first
          items:
            type: object
            required: [id, author, time, deleted, concurrent, text, templates]
            properties:
              id: {type: string}
              author: {type: string}
              time: {type: string, format: date-time}
              deleted: {type: boolean}
              concurrent: {type: boolean, description: Whether it was written without knowing the version before it}
              text: {type: string}
              templates: {type: object, additionalProperties: {type: string}}
    ConfigDifference:
      type: object
      required: [from, to, diff]
      properties:
        from: {type: string}
        to: {type: string}
        diff: {type: string, description: In the unified format}
    RecurringSilence:
      type: object
      required: [name, matchers, timeIntervals, comment]
      properties:
        name: {type: string}
        matchers: {type: array, items: {type: string}}
        timeIntervals:
          type: array
          items:
            type: object
            properties:
              times: {type: array, items: {type: object, required: [start_time, end_time], properties: {start_time: {type: string}, end_time: {type: string}}}}
              weekdays: {type: array, items: {type: string}}
              days_of_month: {type: array, items: {type: string}}
              months: {type: array, items: {type: string}}
              years: {type: array, items: {type: string}}
              location: {type: string}
        createdBy: {type: string, description: Required without authentication}
        comment: {type: string}
        replace: {type: boolean, writeOnly: true}
        source: {type: string, enum: [api, file], readOnly: true}
        updatedAt: {type: string, format: date-time, readOnly: true}
        upcoming:
          type: array
          readOnly: true
          description: The next three windows. One in progress starts now
          items: {type: object, properties: {startsAt: {type: string, format: date-time}, endsAt: {type: string, format: date-time}}}
    SilencePolicy:
      type: object
      required: [rejectMatchAll, notifyCreated]
      properties:
        maxDuration: {type: string}
        commentPattern: {type: string}
        rejectMatchAll: {type: boolean}
        notifyCreated: {type: boolean}
        notifyExpiringWithin: {type: string}
    ShadowReport:
      type: object
      required: [enabled, warnings, counts, notifications]
      properties:
        enabled: {type: boolean}
        warnings: {type: array, items: {type: string}}
        counts: {type: object, additionalProperties: {type: integer}}
        notifications:
          type: array
          items:
            type: object
            required: [result, at, receiver, groupKey, firing, resolved, exampleAlert, reason]
            properties:
              result: {type: string, enum: [matching, missing, extra, late, pending, deliberate]}
              at: {type: string, format: date-time}
              receiver: {type: string}
              groupKey: {type: string}
              firing: {type: integer}
              resolved: {type: integer}
              exampleAlert: {type: string}
              delaySeconds: {type: number}
              reason: {type: string}
    Problem:
      type: object
      required: [kind, subject, since, state, summary, advice]
      properties:
        id: {type: string, description: Only of a problem that can be retired}
        kind: {type: string}
        subject: {type: object, additionalProperties: {type: string}}
        since: {type: string, format: date-time}
        team: {type: string}
        state: {type: string, enum: [quiet, pending, firing]}
        summary: {type: string}
        advice: {type: string}
        manual: {type: string, description: "The path of the problem's section in this member's manual, without the route prefix"}
    Sources:
      type: object
      required: [sources, problems]
      properties:
        sources:
          type: array
          items:
            type: object
            required: [name, labels, state, series, ruleFiles]
            properties:
              name: {type: string}
              labels: {type: object, additionalProperties: {type: string}}
              state: {type: string, enum: [sending, waiting, silent, stopped, unwatched, excluded, retired]}
              lastSampleAt: {type: string, format: date-time}
              delaySeconds: {type: number}
              series: {type: integer}
              ruleFiles: {type: array, items: {type: string}}
        problems:
          type: array
          items:
            type: object
            required: [kind, example, detail]
            properties:
              kind: {type: string, enum: [unlabelled, excluded, ambiguous]}
              example: {type: object, additionalProperties: {type: string}}
              detail: {type: string}
    ShadowRulesReport:
      type: object
      required: [enabled, verdict, warnings, notes, counts, groups]
      properties:
        enabled: {type: boolean}
        verdict: {type: string, enum: [matches, undecided, differs]}
        comparedAt: {type: string, format: date-time}
        causes:
          type: array
          items: {type: object, properties: {reason: {type: string}, rules: {type: integer}, findings: {type: integer}, rule: {type: string}, detail: {type: string}}}
        warnings: {type: array, items: {type: string}}
        notes: {type: array, items: {type: string}}
        counts: {type: object, additionalProperties: {type: integer}}
        groups:
          type: array
          items:
            type: object
            required: [file, name, mode, verdict, rules]
            properties:
              file: {type: string}
              name: {type: string}
              mode: {type: string, enum: [absent, shadow, live, moved]}
              verdict: {type: string, enum: [matches, undecided, differs]}
              rules: {type: array, items: {$ref: "#/components/schemas/ShadowRule"}}
    ShadowRule:
      type: object
      required: [name, type, verdict, comparedSince, counts, findings]
      properties:
        name: {type: string}
        type: {type: string, enum: [alerting, recording]}
        verdict: {type: string, enum: [matches, undecided, differs]}
        comparedSince: {type: string, format: date-time}
        counts: {type: object, additionalProperties: {type: integer}}
        findings:
          type: array
          items:
            type: object
            required: [subject, labels, result, reason, detail, since]
            properties:
              subject: {type: string, enum: [rule, alert, series]}
              labels: {$ref: "#/components/schemas/Labels"}
              result: {type: string, enum: [matching, missing, extra, late, different, undecided]}
              reason: {type: string, description: Empty unless it is a difference or could not be compared}
              detail: {type: string}
              since: {type: string, format: date-time}
              until: {type: string, format: date-time}
    Note:
      type: object
      required: [createdBy, text, createdAt, labels, alerts, alertCount]
      properties:
        createdBy: {type: string}
        text: {type: string}
        createdAt: {type: string, format: date-time}
        labels: {type: object, additionalProperties: {type: string}, description: Those that its alerts share}
        alerts: {type: array, items: {type: string}, description: The first 100 fingerprints}
        alertCount: {type: integer}
    ShiftChanges:
      type: object
      required: [id, schedule, changes, warnings]
      properties:
        id: {type: string, description: The override's ID}
        schedule: {type: string}
        changes:
          type: array
          description: The first 100 periods in which other people are on call
          items:
            type: object
            required: [startsAt, endsAt, before, after]
            properties:
              startsAt: {type: string, format: date-time}
              endsAt: {type: string, format: date-time}
              before: {type: array, items: {type: string}}
              after: {type: array, items: {type: string}}
        warnings: {type: array, items: {type: string}}
    ManualPage:
      type: object
      required: [fingerprint, receiver, createdBy, note, createdAt, answeredBy]
      properties:
        fingerprint: {type: string}
        receiver: {type: string}
        createdBy: {type: string}
        note: {type: string}
        createdAt: {type: string, format: date-time}
        answeredBy: {type: string, description: Empty until it is acknowledged}
    Acknowledgement:
      type: object
      required: [fingerprint, labels, createdBy, comment, createdAt, endsAt]
      properties:
        fingerprint: {type: string}
        labels: {$ref: "#/components/schemas/Labels"}
        createdBy: {type: string}
        comment: {type: string}
        createdAt: {type: string, format: date-time}
        endsAt: {type: string, format: date-time}
    Cluster:
      type: object
      required: [name, status, version, members, configurations, maps]
      properties:
        name: {type: string}
        status: {type: string, enum: [ready, settling, disabled]}
        version: {type: string}
        members:
          type: array
          items:
            type: object
            required: [name, address, clockSkewSeconds]
            properties: {name: {type: string}, address: {type: string}, clockSkewSeconds: {type: number}}
        unreachable:
          description: Peers that run, but with which this member cannot exchange state
          type: array
          items:
            type: object
            required: [address, reason, message, durationSeconds]
            properties:
              name: {type: string, description: Absent if the peer was rejected before it gave its name}
              address: {type: string}
              reason: {type: string, enum: [leads_to_self, leads_to_other_member, no_connection, no_reply, certificate_name, tls, label]}
              message: {type: string}
              durationSeconds: {type: number}
        configurations:
          type: array
          items:
            type: object
            required: [member, rulesHash, routingHash, samplesComplete, ownedGroups, outdatedGroups]
            properties:
              member: {type: string}
              rulesHash: {type: string}
              routingHash: {type: string}
              samplesComplete: {type: boolean}
              ownedGroups: {type: integer}
              outdatedGroups: {type: array, items: {type: string}}
        maps: {type: array, items: {$ref: "#/components/schemas/ReplicatedMap"}}
    ReplicatedMap:
      type: object
      required: [name, entries, digest, durable, error, peers]
      properties:
        name: {type: string}
        entries: {type: integer}
        digest: {type: string}
        durable: {type: boolean}
        error: {type: string}
        peers:
          type: array
          items:
            type: object
            required: [name, lagSeconds, waiting, inSync]
            properties:
              name: {type: string}
              lagSeconds: {type: number}
              waiting: {type: integer}
              inSync: {type: boolean}
    Explanation:
      type: object
      required: [fingerprint, state, history]
      properties:
        code: {$ref: "#/components/schemas/ReasonCode"}
        notes: {type: array, items: {$ref: "#/components/schemas/ExplainNote"}}
        verdict: {type: string}
        name: {type: string}
        at: {type: string, format: date-time}
        complete: {type: boolean}
        warnings: {type: array, items: {type: string}}
        rules: {type: array, items: {$ref: "#/components/schemas/RuleExplanation"}}
        path: {type: array, items: {$ref: "#/components/schemas/PathFinding"}}
        timeline: {type: array, items: {$ref: "#/components/schemas/FoldedEvent"}}
        truncated: {type: boolean}
        fingerprint: {type: string}
        state: {type: string}
        labels: {$ref: "#/components/schemas/Labels"}
        annotations: {$ref: "#/components/schemas/Labels"}
        startsAt: {type: string, format: date-time}
        endsAt: {type: string, format: date-time}
        updatedAt: {type: string, format: date-time}
        silencedBy: {type: array, items: {type: string}}
        inhibitedBy: {type: array, items: {type: string}}
        routes: {type: array, items: {$ref: "#/components/schemas/RouteMatch"}}
        history: {type: array, items: {$ref: "#/components/schemas/Event"}}
    ExplainReport:
      type: object
      required: [verdict, at, complete, warnings, rules, alerts, more]
      properties:
        code: {$ref: "#/components/schemas/ReasonCode"}
        notes: {type: array, items: {$ref: "#/components/schemas/ExplainNote"}}
        outcomes: {type: array, items: {type: object, required: [code, alerts], properties: {code: {$ref: "#/components/schemas/ReasonCode"}, alerts: {type: integer}}}}
        verdict: {type: string}
        at: {type: string, format: date-time}
        complete: {type: boolean}
        warnings: {type: array, items: {type: string}}
        rules: {type: array, items: {$ref: "#/components/schemas/RuleExplanation"}}
        alerts: {type: array, items: {$ref: "#/components/schemas/Explanation"}}
        stories: {type: array, description: The fingerprints of the alerts that have the same answer, items: {type: object, required: [alerts], properties: {alerts: {type: array, items: {type: string}}}}}
        more: {type: boolean}
    ReasonCode: {type: string, description: "Where a sample, rule, alert or notification stopped. The manual lists the codes, and later releases may add more"}
    PathFinding:
      type: object
      required: [stage, kind, title, text]
      properties:
        stage: {type: string, description: "rule, alert, route, group, muting, on-call or notification. Later releases may add more"}
        kind: {type: string, description: "decision, near-miss, trigger or difference. Later releases may add more"}
        title: {type: string, description: A heading for people}
        notable: {type: boolean, description: Whether a short answer shows it besides the verdict}
        text: {type: string}
    ExplainNote:
      type: object
      required: [code, text]
      properties:
        code: {$ref: "#/components/schemas/ReasonCode"}
        text: {type: string}
    UnknownAlert:
      type: object
      required: [error, suggestions]
      properties:
        code: {$ref: "#/components/schemas/ReasonCode"}
        notes: {type: array, items: {$ref: "#/components/schemas/ExplainNote"}}
        error: {type: string}
        verdict: {type: string}
        suggestions: {type: array, items: {type: string}}
    RuleExplanation:
      type: object
      required: [name, group, file, expression, state, verdict]
      properties:
        code: {$ref: "#/components/schemas/ReasonCode"}
        name: {type: string}
        group: {type: string}
        file: {type: string}
        expression: {type: string}
        owner: {type: string}
        path: {type: array, items: {$ref: "#/components/schemas/PathFinding"}}
        state: {type: string, enum: [failed, late, pending, firing, inactive, no-data]}
        verdict: {type: string}
    FoldedEvent:
      type: object
      required: [at, lastAt, count, type, host]
      properties:
        title: {type: string, description: "The type for people, such as recorded for a delivery that contacted nobody"}
        at: {type: string, format: date-time}
        lastAt: {type: string, format: date-time}
        count: {type: integer}
        type: {type: string}
        host: {type: string}
        receiver: {type: string}
        summary: {type: string}
    EventPage:
      type: object
      required: [complete, warnings, events]
      properties:
        complete: {type: boolean}
        warnings: {type: array, items: {type: string}}
        next: {type: string}
        events: {type: array, items: {$ref: "#/components/schemas/Event"}}
    ReceiverSteps:
      type: object
      properties:
        receiver: {type: string}
        discards: {type: boolean, description: Whether its alerts reach no integration}
        steps:
          type: array
          items:
            type: object
            properties:
              after: {type: string}
              every: {type: string, description: Empty unless it is repeated}
              receiver: {type: string}
              integrations: {type: array, items: {type: string}}
              person: {type: string, description: Empty unless a schedule has chosen one}
              reason: {type: string}
    NoiseReport:
      type: object
      required: [summary, since, until, night, complete, warnings, notifications, atNight, rules, receivers, days, hours, flapping]
      properties:
        summary: {type: string}
        since: {type: string, format: date-time}
        until: {type: string, format: date-time}
        night: {type: string}
        complete: {type: boolean}
        warnings: {type: array, items: {type: string}}
        notifications: {type: integer}
        atNight: {type: integer}
        timeToAcknowledge: {$ref: "#/components/schemas/NoiseTiming"}
        unacknowledged: {type: integer, description: The notifications of which nobody acknowledged any alert}
        timeToResolve: {$ref: "#/components/schemas/NoiseTiming"}
        rules: {type: array, items: {$ref: "#/components/schemas/NoisyRule"}}
        receivers: {type: array, items: {$ref: "#/components/schemas/NoiseCount"}}
        people: {type: array, items: {$ref: "#/components/schemas/NoiseCount"}}
        days: {type: array, items: {$ref: "#/components/schemas/NoiseCount"}}
        hours: {type: array, items: {$ref: "#/components/schemas/NoiseCount"}}
        flapping: {type: array, items: {$ref: "#/components/schemas/FlappingAlert"}}
    NoisyRule:
      type: object
      required: [name, notifications, atNight, fired, flaps, receivers, replay]
      properties:
        name: {type: string}
        notifications: {type: integer}
        atNight: {type: integer}
        fired: {type: integer}
        flaps: {type: integer}
        timeToAcknowledge: {$ref: "#/components/schemas/NoiseTiming"}
        timeToResolve: {$ref: "#/components/schemas/NoiseTiming"}
        receivers: {type: array, items: {$ref: "#/components/schemas/NoiseCount"}}
        replay: {type: string}
    NoiseCount:
      type: object
      required: [name, notifications, atNight]
      properties:
        name: {type: string}
        notifications: {type: integer}
        atNight: {type: integer}
    NoiseTiming:
      type: object
      required: [count, medianSeconds, p90Seconds]
      properties:
        count: {type: integer}
        medianSeconds: {type: integer}
        p90Seconds: {type: integer}
    FlappingAlert:
      type: object
      required: [fingerprint, labels, flaps]
      properties:
        fingerprint: {type: string}
        labels: {$ref: "#/components/schemas/Labels"}
        flaps: {type: integer}
    RouteMatch:
      type: object
      required: [route, receiver, groupKey, groupLabels, mutedBy, integrations]
      properties:
        route: {type: string}
        receiver: {type: string}
        groupKey: {type: string}
        groupLabels: {$ref: "#/components/schemas/Labels"}
        nextFlush: {type: string, format: date-time}
        mutedBy: {type: array, items: {type: string}}
        integrations:
          type: array
          items:
            type: object
            required: [integration, reason]
            properties:
              code: {$ref: "#/components/schemas/ReasonCode"}
              integration: {type: string}
              reason: {type: string}
              lastNotification: {$ref: "#/components/schemas/LastNotification"}
    LastNotification:
      type: object
      required: [at, member, asFiring, asResolved]
      properties: {at: {type: string, format: date-time}, member: {type: string}, host: {type: string}, asFiring: {type: boolean}, asResolved: {type: boolean}}
    Event:
      type: object
      required: [at, type, alerts]
      properties:
        code: {$ref: "#/components/schemas/ReasonCode"}
        type: {type: string}
        member: {type: string}
        host: {type: string}
        alertName: {type: string}
        instance: {type: string}
        place: {type: string, description: The labels that set the named alert apart}
        firing: {type: array, items: {type: string}, description: The alerts that a delivery reported as firing}
        resolved: {type: array, items: {type: string}, description: Those that it reported as resolved}
        summary: {type: string}
        at: {type: string, format: date-time}
        alerts: {type: array, items: {type: string}, description: Fingerprints}
        labels: {$ref: "#/components/schemas/Labels"}
        groupKey: {type: string}
        receiver: {type: string}
        detail: {type: string}
    OutboxEntry:
      type: object
      required: [id, state, receiver, integration, index, groupKey, since, lastAt, attempts, firing, resolved, reason, cause]
      properties:
        id: {type: string}
        state: {type: string}
        receiver: {type: string}
        integration: {type: string}
        index: {type: integer}
        groupKey: {type: string}
        since: {type: string, format: date-time}
        lastAt: {type: string, format: date-time}
        attempts: {type: integer}
        firing: {type: integer}
        resolved: {type: integer}
        reason: {type: string}
        cause: {type: string}
    OutboxCount:
      type: object
      required: [entries]
      properties:
        entries: {type: integer}
    IntegrationHealth:
      type: object
      required: [receiver, integration, index, sendResolved, attempts, failuresInARow, lastLatencySeconds, queued, pending, dead, oldestSeconds, degradations]
      properties:
        receiver: {type: string}
        integration: {type: string}
        index: {type: integer}
        sendResolved: {type: boolean}
        lastSuccess: {type: string, format: date-time}
        lastError:
          type: object
          required: [at, reason, error]
          properties: {at: {type: string, format: date-time}, reason: {type: string}, error: {type: string}}
        attempts: {type: integer}
        failuresInARow: {type: integer}
        lastLatencySeconds: {type: number}
        queued: {type: integer}
        pending: {type: integer}
        dead: {type: integer}
        oldestSeconds: {type: number}
        pausedUntil: {type: string, format: date-time}
        degradations:
          type: array
          items:
            type: object
            required: [at, cause, error]
            properties: {at: {type: string, format: date-time}, cause: {type: string}, error: {type: string}}
    TestResult:
      type: object
      required: [integration, index, outcome, detail, seconds]
      properties:
        integration: {type: string}
        index: {type: integer}
        outcome: {type: string, enum: [delivered, failed, refused]}
        reason: {type: string}
        detail: {type: string}
        seconds: {type: number}
    TemplateData:
      type: object
      required: [receiver, status, alerts, notification_reason, groupLabels, commonLabels, commonAnnotations, routeLabels, externalURL, groupKey]
      properties:
        receiver: {type: string}
        status: {type: string}
        alerts:
          type: array
          items:
            type: object
            required: [status, labels, annotations, startsAt, endsAt, generatorURL, fingerprint]
            properties:
              status: {type: string}
              labels: {$ref: "#/components/schemas/Labels"}
              annotations: {$ref: "#/components/schemas/Labels"}
              startsAt: {type: string}
              endsAt: {type: string}
              generatorURL: {type: string}
              fingerprint: {type: string}
        notification_reason: {type: string}
        groupLabels: {$ref: "#/components/schemas/Labels"}
        commonLabels: {$ref: "#/components/schemas/Labels"}
        commonAnnotations: {$ref: "#/components/schemas/Labels"}
        routeLabels: {$ref: "#/components/schemas/Labels"}
        externalURL: {type: string}
        groupKey: {type: string}
    GroupEvaluations:
      type: object
      required: [name, file, interval, iterations, rules]
      properties:
        iterations: {type: array, items: {$ref: "#/components/schemas/Iteration"}}
        name: {type: string}
        file: {type: string}
        interval: {type: number}
        rules:
          type: array
          items:
            type: object
            required: [name, type, line, health, matchedNothing, evaluations]
            properties:
              name: {type: string}
              type: {type: string, enum: [alerting, recording]}
              line: {type: integer}
              health: {type: string}
              matchedNothing: {type: boolean}
              lastFired: {type: string, format: date-time}
              lateAlerts: {type: array, items: {$ref: "#/components/schemas/LateAlert"}}
              evaluations: {type: array, items: {$ref: "#/components/schemas/Evaluation"}}
    LateAlert:
      type: object
      description: An alert that is held because samples are overdue, or that a recent backlog started or ended
      required: [labels, effect, since]
      properties:
        labels: {type: object, additionalProperties: {type: string}}
        effect: {type: string, enum: [held, from_backlog, withdrawn]}
        since: {type: string, format: date-time, description: "When the alert left the rule's result, or when the backlog was evaluated"}
    Iteration:
      type: object
      required: [due, member, outcome, lateness, took, failedRules]
      properties:
        due: {type: string, format: date-time}
        member: {type: string}
        outcome: {type: string, enum: [on_time, caught_up, too_slow, skipped]}
        lateness: {type: number, description: Seconds}
        took: {type: number, description: Seconds}
        failedRules: {type: integer}
    Evaluation:
      type: object
      required: [due, started, lateness]
      properties:
        due: {type: string, format: date-time}
        started: {type: string, format: date-time}
        lateness: {type: number, description: Seconds}
        finished: {type: string, format: date-time}
        took: {type: number, description: Seconds}
        samplesIn: {type: integer}
        seriesOut: {type: integer}
        error: {type: string}
        skipped: {type: string, description: Why it was skipped}
    RuleFinding:
      type: object
      required: [rule, group, file, line, lastError]
      properties: {rule: {type: string}, group: {type: string}, file: {type: string}, line: {type: integer}, lastError: {type: string}}
    Replay:
      type: object
      required: [id, progress, state]
      properties:
        id: {type: string}
        progress: {type: number}
        state: {type: string, enum: [waiting, running, failed, done]}
        error: {type: string}
        report: {$ref: "#/components/schemas/ReplayReport"}
    ReplayReport:
      type: object
      required: [from, to, verdict, night, after]
      properties:
        scope: {type: string}
        complete: {type: boolean}
        warnings: {type: array, items: {type: string}}
        from: {type: string, format: date-time}
        to: {type: string, format: date-time}
        verdict: {type: string}
        lost: {type: array, items: {$ref: "#/components/schemas/ChangedPage"}}
        delayed: {type: array, items: {$ref: "#/components/schemas/ChangedPage"}}
        newlyWoken: {type: array, items: {$ref: "#/components/schemas/ChangedPage"}}
        added: {type: array, description: The further pages that newly wake nobody, items: {$ref: "#/components/schemas/ChangedPage"}}
        earlier: {type: array, description: Their delay is negative, items: {$ref: "#/components/schemas/ChangedPage"}}
        unevaluated: {type: array, description: The changed parts of which the replay says nothing, items: {type: string}}
        night: {type: string}
        before: {$ref: "#/components/schemas/ReplayRun"}
        after: {$ref: "#/components/schemas/ReplayRun"}
    ChangedPage:
      type: object
      required: [labels, receiver, person, at, acknowledged, delaySeconds]
      properties:
        labels: {type: object, additionalProperties: {type: string}}
        receiver: {type: string}
        person: {type: string, description: "Whose receiver it is, or empty"}
        at: {type: string, format: date-time}
        acknowledged: {type: boolean}
        delaySeconds: {type: integer}
    ReplayRun:
      type: object
      required: [rules, tookSeconds, fired, notifications, notificationsAtNight, firedByAlertAndDay, notificationsByReceiverAndDay, episodes, moreEpisodes, notificationList, moreNotifications, failing]
      properties:
        notificationList: {type: array, items: {$ref: "#/components/schemas/ReplayedNotification"}}
        moreNotifications: {type: integer}
        rules: {type: integer}
        tookSeconds: {type: number}
        fired: {type: integer}
        notifications: {$ref: "#/components/schemas/NotificationCounts"}
        notificationsAtNight: {type: integer}
        people: {type: array, items: {$ref: "#/components/schemas/NoiseCount"}}
        firedByAlertAndDay: {type: object, additionalProperties: {type: object, additionalProperties: {type: integer}}}
        notificationsByReceiverAndDay:
          type: object
          additionalProperties: {type: object, additionalProperties: {$ref: "#/components/schemas/NotificationCounts"}}
        episodes:
          type: array
          items:
            type: object
            required: [alert, labels, start]
            properties:
              alert: {type: string}
              labels: {$ref: "#/components/schemas/Labels"}
              start: {type: string, format: date-time}
              end: {type: string, format: date-time}
        moreEpisodes: {type: integer}
        failing: {type: object, additionalProperties: {type: string}}
    ReplayedNotification:
      type: object
      required: [at, receiver, integration, groupLabels, status, reason, alerts]
      properties:
        at: {type: string, format: date-time}
        receiver: {type: string}
        integration: {type: string}
        groupLabels: {$ref: "#/components/schemas/Labels"}
        status: {type: string}
        reason: {type: string}
        alerts: {type: integer}
    NotificationCounts: {type: object, required: [firing, resolved], properties: {firing: {type: integer}, resolved: {type: integer}}}
