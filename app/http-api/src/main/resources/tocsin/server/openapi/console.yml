paths:
  /:
    get:
      summary: Alerts
      parameters: [{name: filter, in: query, description: Search text or matchers, schema: {type: string}}]
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /alerts:
    get:
      summary: Alerts
      parameters: [{name: filter, in: query, description: Search text or matchers, schema: {type: string}}]
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /alerts/{fingerprint}:
    get: {summary: An alert, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
  /alerts/{fingerprint}/why:
    get:
      summary: Why an alert did or did not notify
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /banner:
    get: {summary: Health warnings, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
    post:
      summary: Retire the subject of a problem
      x-example-status: 404
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {type: object, properties: {id: {type: string}}}
            example: {id: 3fa9c2d41b7e5a60}
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /scope:
    get:
      summary: Pick all teams, on the way to an alert outside the picked team
      parameters: [{name: alert, in: query, description: The alert's fingerprint, schema: {type: string}}]
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
    post:
      summary: Pick the team that the console shows
      x-role: viewer
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              properties:
                team: {type: string, description: "`all`, `own`, or `team.` and the team's name in hexadecimal"}
                section: {type: string, description: The menu entry to return to}
            example: {team: all, section: Silences}
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /cluster:
    get: {summary: Cluster, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
  /members:
    get: {summary: Cluster, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
  /graph:
    get:
      summary: Query
      parameters: [{name: g0.expr, in: query, description: A PromQL expression, schema: {type: string}}]
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
    post:
      summary: Run a long query
      x-role: viewer
      requestBody:
        required: true
        content: {application/x-www-form-urlencoded: {schema: {type: object, properties: {g0.expr: {type: string}}}, example: {g0.expr: "1"}}}
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /query:
    get:
      summary: Query
      parameters: [{name: g0.expr, in: query, description: A PromQL expression, schema: {type: string}}]
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
    post:
      summary: Run a long query
      x-role: viewer
      requestBody:
        required: true
        content: {application/x-www-form-urlencoded: {schema: {type: object, properties: {g0.expr: {type: string}}}, example: {g0.expr: "1"}}}
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /explain:
    get: {summary: Explain, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
  /history:
    get: {summary: History, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
  /noise:
    get: {summary: Noise report, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
  /notebooks:
    get: {summary: Notebooks, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
  /notebooks/new:
    get:
      summary: A new notebook
      parameters: [{name: alert, in: query, description: The fingerprint of an alert to investigate, schema: {type: string}}]
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /notebooks/{id}:
    get: {summary: A notebook, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
    post:
      summary: Save a notebook
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              required: [title]
              properties:
                title: {type: string}
                version: {type: string}
                copy: {type: string}
                kind: {type: array, items: {type: string}}
                content: {type: array, items: {type: string}}
            example: {title: Outage, copy: "1"}
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /receiver:
    get:
      summary: A receiver
      parameters: [{name: name, in: query, required: true, description: A receiver name, schema: {type: string}, example: team}, {name: labels, in: query, description: "Show the steps for an alert with these name=value pairs, separated by commas", schema: {type: string}}, {name: at, in: query, description: "Show the steps at this time", schema: {type: string}}]
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
    post:
      summary: "Test a receiver, retry or discard a notification, or render a template"
      x-example-status: 303
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              required: [name, do]
              properties:
                name: {type: string}
                do: {type: string, enum: [test, retry, drop, render]}
                letter: {type: string}
                group: {type: string}
                template: {type: string}
                type: {type: string}
            example: {name: team, do: test}
      responses: {"200": {$ref: "#/components/responses/Page"}, "303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /receivers:
    get: {summary: Receivers, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
  /routes:
    get:
      summary: Routing tree
      parameters: [{name: labels, in: query, description: Labels to route, schema: {type: string}}]
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /rules:
    get: {summary: Rules, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
  /rules/ledger:
    get: {summary: Rule evaluations, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
  /rule-groups:
    get:
      summary: Stored rule groups
      parameters:
        - {name: tenant, in: query, description: "The tenant", schema: {type: string}}
        - {name: search, in: query, description: "A part of the namespace or name", schema: {type: string}}
        - {name: page, in: query, description: "The page number", schema: {type: string}}
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /uploaded-config:
    get:
      summary: Versions of the uploaded Alertmanager configuration
      x-role: admin
      parameters:
        - {name: tenant, in: query, description: "The tenant", schema: {type: string}}
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
    post:
      summary: Roll back the uploaded Alertmanager configuration
      x-role: admin
      x-example-status: 404
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              required: [version, base]
              properties:
                tenant: {type: string}
                version: {type: string, description: The version to restore}
                base: {type: string, description: The version that must still be current}
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /rule-groups/edit:
    get:
      summary: The rule editor
      parameters:
        - {name: tenant, in: query, description: "The tenant", schema: {type: string}}
        - {name: namespace, in: query, description: "The namespace", schema: {type: string}, example: examples}
        - {name: group, in: query, description: "The group's name; none for a new group", schema: {type: string}}
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
    post:
      summary: "Check, replay, save, roll back or delete a rule group"
      parameters:
        - {name: version, in: query, description: "The version to roll back to", schema: {type: string}}
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              required: [do, namespace]
              properties:
                do: {type: string, enum: [check, replay, expression, save, rollback, delete]}
                tenant: {type: string}
                namespace: {type: string}
                group: {type: string}
                base: {type: string}
                text: {type: string}
                rule: {type: string}
                expression: {type: string}
                last: {type: string}
                zone: {type: string}
                createdBy: {type: string}
            example: {do: check, namespace: examples, text: "{name: draft, rules: [{alert: Down, expr: up == 0}]}"}
      responses: {"200": {$ref: "#/components/responses/Page"}, "303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /rules/replay:
    get: {summary: Replay form, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
    post:
      summary: Start a replay
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              properties:
                file: {type: string}
                rules: {type: string}
                config: {type: string}
                last: {type: string}
                night: {type: string}
                zone: {type: string}
            example: {file: rules.yml, rules: "groups: []", last: "1h"}
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /rules/replay/{id}:
    get: {summary: A replay, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
  /silences:
    get:
      summary: Silences
      parameters:
        - {name: state, in: query, description: The state to show, schema: {type: string}}
        - {name: search, in: query, description: Search text or matchers, schema: {type: string}}
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /silences/new:
    get:
      summary: Silence form
      parameters: [{name: filter, in: query, description: Matchers, schema: {type: string}}]
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
    post:
      summary: Create silences
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {$ref: "#/components/schemas/SilenceForm"}
            example: {filter: "job=\"backup\"", duration: "2h", comment: Maintenance}
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /silences/preview:
    get:
      summary: Alerts that a silence would mute
      parameters: [{name: filter, in: query, description: Matchers, schema: {type: string}}]
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
    post:
      summary: Alerts that a silence would mute
      x-role: viewer
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {$ref: "#/components/schemas/SilenceForm"}
            example: {filter: "job=\"backup\"", duration: "2h", comment: Maintenance}
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /silences/selection:
    get:
      summary: Silence form for a search
      parameters: [{name: filter, in: query, description: Search text or matchers, schema: {type: string}}]
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
    post:
      summary: Silence form for selected alerts
      x-example-status: 404
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              properties: {selectedAlert: {type: array, items: {type: string}}, selectedGroup: {type: array, items: {type: string}}}
            example: {}
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /silences/{id}:
    get: {summary: A silence, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
  /silences/{id}/edit:
    get:
      summary: Form to edit a silence
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
    post:
      summary: Update or recreate a silence
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {$ref: "#/components/schemas/SilenceForm"}
            example: {filter: "job=\"backup\"", duration: "2h", comment: Maintenance}
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /on-call:
    get:
      summary: Who is on call
      parameters:
        - {name: schedule, in: query, description: "Default: all", schema: {type: string}}
        - {name: person, in: query, description: "Whose shifts to list. Default: the login", schema: {type: string}}
        - {name: page, in: query, schema: {type: integer}}
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
    post:
      summary: Create or end an override
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              properties:
                schedule: {type: string}
                add: {type: string}
                remove: {type: string}
                startsAt: {type: string, description: "RFC 3339, or a local time of the schedule"}
                endsAt: {type: string, description: "RFC 3339, or a local time of the schedule"}
                comment: {type: string}
                delete: {type: string, description: The ID of an override to end}
                away: {type: string, description: "A person to remove from all their schedules, instead of schedule and remove"}
            example: {schedule: database, add: ben, endsAt: "2100-01-01T09:00"}
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /recurring-silences:
    get: {summary: Recurring silences, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
    post:
      summary: Save or preview a recurring silence
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              properties:
                name: {type: string}
                filter: {type: string, description: Matchers}
                day: {type: array, items: {type: string}, description: "The weekdays on which a window starts, from Mon to Sun"}
                from: {type: string, description: "Such as 22:00"}
                to: {type: string, description: On the next day unless it is after `from`}
                timeZone: {type: string, description: "Default: UTC"}
                daysOfMonth: {type: string, description: "Ranges such as 1:7, separated by commas"}
                schedule: {type: string, description: "Time intervals in YAML, instead of the five fields above"}
                createdBy: {type: string}
                comment: {type: string}
                replace: {type: boolean}
                preview: {type: string, description: "If present, nothing is saved"}
            example: {name: sundays, filter: "job=batch", schedule: "weekdays: [sunday]", comment: Maintenance}
      responses: {"303": {$ref: "#/components/responses/Redirect"}, "200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /recurring-silences/new:
    get:
      summary: Recurring silence form
      parameters: [{name: filter, in: query, description: Matchers, schema: {type: string}}]
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /recurring-silences/{name}/edit:
    get:
      summary: Form to edit a recurring silence
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /recurring-silences/{name}/delete:
    post:
      summary: Delete a recurring silence
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /shadow:
    get:
      summary: Shadow report
      parameters:
        - {name: since, in: query, description: How far back to compare; defaults to 7d, schema: {type: string}}
        - {name: tolerance, in: query, description: The delay that still counts as matching; defaults to 30s, schema: {type: string}}
        - name: result
          in: query
          description: List only notifications with this result
          schema: {type: string, enum: [matching, missing, extra, late, pending, deliberate]}
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /shadow/rules:
    get:
      summary: Report on rules in shadow mode
      parameters:
        - {name: since, in: query, description: How far back to count findings that have ended; defaults to 1d, schema: {type: string}}
        - {name: group, in: query, description: Report only the rule group with this name, schema: {type: string}}
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /sources:
    get: {summary: The senders of samples, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
  /teams:
    get: {summary: "Teams, their usage and rejected configuration", responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
  /status:
    get: {summary: Status, responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}}
  /alerts/completions:
    get:
      summary: Complete a label name or value
      parameters:
        - {name: label, in: query, description: The label whose values to list, schema: {type: string}}
        - {name: text, in: query, description: Text that they contain, schema: {type: string}}
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: array
                items: {type: object, required: [label, count], properties: {label: {type: string}, value: {type: string}, count: {type: integer}}}
        default: {$ref: "#/components/responses/PageError"}
  /assets/{name}:
    get:
      summary: "A script, stylesheet or image"
      parameters: [{name: v, in: query, description: "The content hash, which enables caching", schema: {type: string}}]
      responses:
        "200": {description: OK, content: {text/css: {}, text/javascript: {}, "image/svg+xml": {}}}
        default: {$ref: "#/components/responses/PageError"}
  /actions/acknowledge:
    get:
      summary: Form to acknowledge the alerts of a mail
      parameters: [{name: alerts, in: query, required: true, description: From the link in a mail, schema: {type: string}, example: AAAAAAAAAAA.1}]
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
    post:
      summary: Acknowledge the alerts of a mail
      parameters: [{name: alerts, in: query, required: true, description: From the link in a mail, schema: {type: string}, example: AAAAAAAAAAA.1}]
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {type: object, properties: {createdBy: {type: string}, comment: {type: string}, duration: {type: string}}}
            example: {comment: Investigating, duration: "4h"}
      responses: {"200": {$ref: "#/components/responses/Page"}, "303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /actions/silence:
    get:
      summary: Form to silence the alerts of a mail
      parameters: [{name: alerts, in: query, required: true, description: From the link in a mail, schema: {type: string}, example: AAAAAAAAAAA.1}]
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
    post:
      summary: Silence the alerts of a mail
      parameters: [{name: alerts, in: query, required: true, description: From the link in a mail, schema: {type: string}, example: AAAAAAAAAAA.1}]
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {type: object, properties: {createdBy: {type: string}, comment: {type: string}, duration: {type: string}}}
            example: {comment: Investigating, duration: "4h"}
      responses: {"200": {$ref: "#/components/responses/Page"}, "303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /alerts/{fingerprint}/acknowledgement:
    post:
      summary: Acknowledge an alert
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {type: object, properties: {createdBy: {type: string}, comment: {type: string}, duration: {type: string}}}
            example: {duration: "4h"}
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /alerts/{fingerprint}/acknowledgement/end:
    post:
      summary: Remove an acknowledgement
      requestBody:
        required: true
        content: {application/x-www-form-urlencoded: {schema: {type: object, properties: {createdBy: {type: string}}}, example: {}}}
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /alerts/{fingerprint}/resolution:
    post:
      summary: End an alert of an event sender
      description: The fingerprint `matching` stands for all that the list of alerts shows with the same parameters.
      x-example-status: 404
      requestBody:
        required: true
        content: {application/x-www-form-urlencoded: {schema: {type: object, properties: {createdBy: {type: string}}}, example: {}}}
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /respond:
    get:
      summary: The notes of a group, and pages by hand
      parameters: [{name: alert, in: query, description: The fingerprint of an alert in the group, schema: {type: string}}]
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
    post:
      summary: Add a note, or page somebody
      x-example-status: 303
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {type: object, properties: {alert: {type: string}, createdBy: {type: string}, text: {type: string}, only: {type: string}, receiver: {type: string}, question: {type: string}}}
            example: {receiver: database, createdBy: ops, question: "Is the primary up?"}
      responses: {"303": {description: Done}, default: {$ref: "#/components/responses/PageError"}}
  /timeline:
    get:
      summary: The timeline of an incident
      parameters: [{name: filter, in: query, description: Matchers, schema: {type: string}}]
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /notebooks/text:
    post:
      summary: Preview Markdown
      x-role: viewer
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {type: object, required: [content], properties: {content: {type: string}}}
            example: {content: Notes}
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/PageError"}}
  /notebooks/{id}/delete:
    post:
      summary: Delete a notebook
      x-example-status: 409
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {type: object, required: [version], properties: {version: {type: string}}}
            example: {version: outdated}
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /silences/{id}/extend:
    post:
      summary: Extend a silence
      requestBody:
        required: true
        content: {application/x-www-form-urlencoded: {schema: {type: object, required: [by], properties: {by: {type: string}}}, example: {by: "1h"}}}
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
  /silences/{id}/expire:
    post:
      summary: Expire a silence
      responses: {"303": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/PageError"}}
components:
  responses:
    PageError: {description: "An error page, or the form with its errors", content: {text/html: {}, text/plain: {}}}
  schemas:
    SilenceForm:
      type: object
      required: [filter]
      properties:
        filter: {type: string}
        also: {type: array, items: {type: string}, description: The matchers of further silences}
        starts: {type: string}
        ends: {type: string}
        duration: {type: string}
        createdBy: {type: string}
        comment: {type: string}
