paths:
  /api/v2/alerts:
    get:
      summary: List alerts that have not resolved
      parameters:
        - {name: filter, in: query, description: Label matchers that must all match, schema: {type: array, items: {type: string}}}
        - {name: active, in: query, description: Include active alerts, schema: {type: boolean, default: true}}
        - {name: silenced, in: query, description: Include silenced alerts, schema: {type: boolean, default: true}}
        - {name: inhibited, in: query, description: Include inhibited alerts, schema: {type: boolean, default: true}}
        - {name: receiver, in: query, description: A regular expression for the receiver's name, schema: {type: string}}
        - {name: receiver_matchers, in: query, description: Matchers for the receiver's labels, schema: {type: array, items: {type: string}}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Alert"}}}}}
        default: {$ref: "#/components/responses/AlertmanagerError"}
    post:
      summary: "Create, refresh or resolve alerts"
      x-role: sender
      requestBody:
        required: true
        content:
          application/json: {schema: {type: array, items: {$ref: "#/components/schemas/PostedAlert"}}, example: [{labels: {alertname: DiskFull}}]}
      responses: {"200": {description: OK}, default: {$ref: "#/components/responses/AlertmanagerError"}}
  /api/v2/alerts/groups:
    get:
      summary: List alert groups
      parameters:
        - {name: filter, in: query, description: Label matchers that must all match, schema: {type: array, items: {type: string}}}
        - {name: active, in: query, description: Include active alerts, schema: {type: boolean, default: true}}
        - {name: silenced, in: query, description: Include silenced alerts, schema: {type: boolean, default: true}}
        - {name: inhibited, in: query, description: Include inhibited alerts, schema: {type: boolean, default: true}}
        - {name: receiver, in: query, description: A regular expression for the receiver's name, schema: {type: string}}
        - {name: receiver_matchers, in: query, description: Matchers for the receiver's labels, schema: {type: array, items: {type: string}}}
        - {name: muted, in: query, description: Include muted groups, schema: {type: boolean, default: true}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/AlertGroup"}}}}}
        default: {$ref: "#/components/responses/AlertmanagerError"}
  /api/v2/silences:
    get:
      summary: List silences
      parameters:
        - {name: filter, in: query, description: Matchers that the silence must contain, schema: {type: array, items: {type: string}}}
        - {name: active, in: query, description: Include active silences, schema: {type: boolean, default: true}}
        - {name: pending, in: query, description: Include pending silences, schema: {type: boolean, default: true}}
        - {name: expired, in: query, description: Include expired silences, schema: {type: boolean, default: true}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Silence"}}}}}
        default: {$ref: "#/components/responses/AlertmanagerError"}
    post:
      summary: Create or update a silence
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PostedSilence"}
            example:
              matchers: [{name: job, value: backup, isRegex: false}]
              startsAt: "2030-01-01T00:00:00Z"
              endsAt: "2100-01-01T00:00:00Z"
              createdBy: ops
              comment: Maintenance
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {type: object, required: [silenceID], properties: {silenceID: {type: string}}}}}
        default: {$ref: "#/components/responses/AlertmanagerError"}
  /api/v2/silence/{id}:
    get:
      summary: Get a silence
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/Silence"}}}}
        "404": {description: No such silence}
        default: {$ref: "#/components/responses/AlertmanagerError"}
    delete:
      summary: Expire a silence
      responses: {"200": {description: OK}, "404": {description: No such silence}, default: {$ref: "#/components/responses/AlertmanagerError"}}
  /api/v2/receivers:
    get:
      summary: List receivers
      parameters:
        - {name: receiver_matchers, in: query, description: Matchers for the receiver's labels, schema: {type: array, items: {type: string}}}
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: array
                items: {type: object, required: [name, labels], properties: {name: {type: string}, labels: {$ref: "#/components/schemas/Labels"}}}
        default: {$ref: "#/components/responses/AlertmanagerError"}
  /api/v2/status:
    get:
      summary: "Get the cluster status, configuration and version"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                required: [cluster, config, uptime, versionInfo]
                properties:
                  cluster:
                    type: object
                    required: [status, peers]
                    properties:
                      name: {type: string}
                      status: {type: string, enum: [ready, settling, disabled]}
                      peers:
                        type: array
                        items: {type: object, required: [name, address], properties: {name: {type: string}, address: {type: string}}}
                  config: {type: object, required: [original], properties: {original: {type: string}}}
                  uptime: {type: string, format: date-time, description: The start time}
                  versionInfo: {$ref: "#/components/schemas/BuildInfo"}
        default: {$ref: "#/components/responses/AlertmanagerError"}
components:
  responses:
    AlertmanagerError:
      description: "400 or 422 for invalid input, 503 under overload"
      content:
        application/json:
          schema: {oneOf: [{type: string}, {type: object, required: [code, message], properties: {code: {type: integer}, message: {type: string}}}]}
        text/plain: {}
  schemas:
    PostedAlert:
      type: object
      required: [labels]
      properties:
        labels: {$ref: "#/components/schemas/Labels"}
        annotations: {$ref: "#/components/schemas/Labels"}
        startsAt: {type: string, format: date-time}
        endsAt: {type: string, format: date-time, description: Defaults to now plus resolve_timeout}
        generatorURL: {type: string}
    Alert:
      type: object
      required: [fingerprint, labels, annotations, startsAt, endsAt, updatedAt, receivers, status]
      properties:
        fingerprint: {type: string}
        labels: {$ref: "#/components/schemas/Labels"}
        annotations: {$ref: "#/components/schemas/Labels"}
        startsAt: {type: string, format: date-time}
        endsAt: {type: string, format: date-time}
        updatedAt: {type: string, format: date-time}
        generatorURL: {type: string}
        receivers: {type: array, items: {type: object, required: [name], properties: {name: {type: string}}}}
        status:
          type: object
          required: [state, silencedBy, inhibitedBy, mutedBy]
          properties:
            state: {type: string, enum: [active, suppressed, unprocessed]}
            silencedBy: {type: array, items: {type: string}}
            inhibitedBy: {type: array, items: {type: string}}
            mutedBy: {type: array, items: {type: string}}
    AlertGroup:
      type: object
      required: [labels, receiver, alerts]
      properties:
        labels: {$ref: "#/components/schemas/Labels"}
        routeLabels: {$ref: "#/components/schemas/Labels"}
        receiver: {type: object, required: [name], properties: {name: {type: string}}}
        alerts: {type: array, items: {$ref: "#/components/schemas/Alert"}}
    Matcher:
      type: object
      required: [name, value, isRegex]
      properties: {name: {type: string}, value: {type: string}, isRegex: {type: boolean}, isEqual: {type: boolean, description: Defaults to true}}
    PostedSilence:
      type: object
      required: [matchers, startsAt, endsAt, createdBy, comment]
      properties:
        id: {type: string, description: The silence to update}
        matchers: {type: array, items: {$ref: "#/components/schemas/Matcher"}}
        startsAt: {type: string, format: date-time}
        endsAt: {type: string, format: date-time}
        createdBy: {type: string, description: "Replaced by the authenticated user, except with basic authentication"}
        comment: {type: string}
        annotations: {$ref: "#/components/schemas/Labels"}
    Silence:
      type: object
      required: [id, status, matchers, startsAt, endsAt, updatedAt, createdBy, comment]
      properties:
        id: {type: string}
        status: {type: object, required: [state], properties: {state: {type: string, enum: [active, pending, expired]}}}
        matchers: {type: array, items: {$ref: "#/components/schemas/Matcher"}}
        startsAt: {type: string, format: date-time}
        endsAt: {type: string, format: date-time}
        updatedAt: {type: string, format: date-time}
        createdBy: {type: string}
        comment: {type: string}
        annotations: {$ref: "#/components/schemas/Labels"}
    BuildInfo:
      type: object
      required: [version, revision, branch, buildUser, buildDate, goVersion]
      properties:
        version: {type: string}
        revision: {type: string}
        branch: {type: string}
        buildUser: {type: string}
        buildDate: {type: string}
        goVersion: {type: string}
