paths:
  /mimir/prometheus/config/v1/rules:
    get:
      summary: List stored rule groups by namespace
      description: These routes are also served below /mimir/api/v1/rules.
      responses:
        "200": {description: OK, content: {application/yaml: {}}}
        default: {$ref: "#/components/responses/MimirError"}
  /mimir/prometheus/config/v1/rules/{namespace}:
    get:
      summary: List the groups of a namespace
      responses:
        "200": {description: OK, content: {application/yaml: {}}}
        default: {$ref: "#/components/responses/MimirError"}
    post:
      summary: Create or replace a rule group
      requestBody:
        required: true
        content:
          application/yaml:
            schema: {type: string}
            example: "{name: disks, rules: [{alert: DiskAlmostFull, expr: disk_used_ratio > 0.9}]}"
      responses:
        "202": {$ref: "#/components/responses/MimirAccepted"}
        default: {$ref: "#/components/responses/MimirError"}
    delete:
      summary: Delete the groups of a namespace
      responses:
        "202": {$ref: "#/components/responses/MimirAccepted"}
        default: {$ref: "#/components/responses/MimirError"}
  /mimir/prometheus/config/v1/rules/{namespace}/{group}:
    get:
      summary: Get a rule group
      responses:
        "200": {description: OK, content: {application/yaml: {}}}
        default: {$ref: "#/components/responses/MimirError"}
    delete:
      summary: Delete a rule group
      responses:
        "202": {$ref: "#/components/responses/MimirAccepted"}
        default: {$ref: "#/components/responses/MimirError"}
  /mimir/api/v1/alerts:
    get:
      summary: Get the Alertmanager configuration with its secrets
      x-role: admin
      responses:
        "200": {description: OK, content: {application/yaml: {}}}
        default: {$ref: "#/components/responses/MimirError"}
    post:
      summary: Replace the Alertmanager configuration and its templates
      x-role: admin
      requestBody:
        required: true
        content:
          application/yaml:
            schema: {type: string}
            example: "alertmanager_config: '{route: {receiver: ops}, receivers: [{name: ops}]}'"
      responses:
        "201": {description: Stored}
        default: {$ref: "#/components/responses/MimirError"}
    delete:
      summary: Delete the Alertmanager configuration
      x-role: admin
      responses:
        "200": {description: "Deleted, or there was none"}
        default: {$ref: "#/components/responses/MimirError"}
  /mimir/api/v1/status/buildinfo:
    get:
      summary: Get the version and features
      description: Also served below /mimir/prometheus and /mimir/alertmanager.
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                required: [status, data]
                properties:
                  status: {type: string, enum: [success]}
                  data:
                    type: object
                    required: [application, version, features]
                    properties:
                      application: {type: string}
                      version: {type: string}
                      revision: {type: string}
                      branch: {type: string}
                      goVersion: {type: string}
                      features: {type: object, additionalProperties: {type: string}}
        default: {$ref: "#/components/responses/MimirError"}
  /mimir/prometheus/api/v1/rules:
    get:
      summary: List a tenant's running stored groups
      parameters:
        - {name: type, in: query, description: The kind of rule, schema: {type: string, enum: [alert, record]}}
        - {name: "rule_name[]", in: query, description: Rule names, schema: {type: array, items: {type: string}}}
        - {name: "rule_group[]", in: query, description: Group names, schema: {type: array, items: {type: string}}}
        - {name: "file[]", in: query, description: Namespaces, schema: {type: array, items: {type: string}}}
        - {name: "match[]", in: query, description: Selectors for the rule's labels, schema: {type: array, items: {type: string}}}
        - {name: exclude_alerts, in: query, description: Leave out active alerts, schema: {type: boolean}}
        - {name: group_limit, in: query, description: The page size, schema: {type: integer}}
        - {name: group_next_token, in: query, description: The groupNextToken of the previous page, schema: {type: string}}
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                required: [status, data]
                properties:
                  status: {type: string, enum: [success]}
                  data:
                    type: object
                    required: [groups]
                    properties: {groups: {type: array, items: {$ref: "#/components/schemas/RuleGroup"}}, groupNextToken: {type: string}}
        default: {description: An error, content: {text/plain: {}, application/json: {}}}
  /mimir/prometheus/api/v1/alerts:
    get:
      summary: List the pending and firing alerts of those groups
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                required: [status, data]
                properties:
                  status: {type: string, enum: [success]}
                  data: {type: object, required: [alerts], properties: {alerts: {type: array, items: {$ref: "#/components/schemas/RuleAlert"}}}}
        default: {description: An error, content: {text/plain: {}, application/json: {}}}
components:
  responses:
    MimirError: {description: "The reason, with one line for each error", content: {text/plain: {}}}
    MimirAccepted:
      description: Stored. Evaluation follows within a second
      content:
        application/json:
          schema: {type: object, properties: {status: {type: string}, data: {type: [object, "null"], description: Always null}, errorType: {type: string}, error: {type: string}, warnings: {type: array, items: {type: string}}}}
