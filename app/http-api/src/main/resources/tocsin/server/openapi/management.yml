paths:
  /-/healthy:
    get: {summary: Check liveness, responses: {"200": {description: OK, content: {text/plain: {}}}}}
    head: {summary: Check liveness, responses: {"200": {description: OK}}}
  /-/ready:
    get: {summary: Check readiness, responses: {"200": {description: OK, content: {text/plain: {}}}, "503": {description: The member is not ready, content: {text/plain: {}}}}}
    head: {summary: Check readiness, responses: {"200": {description: OK}, "503": {description: The member is not ready}}}
  /-/reload:
    post:
      summary: Reload the configuration
      x-role: admin
      responses: {"200": {description: OK}, "500": {description: The configuration is invalid; the previous one stays active, content: {text/plain: {}}}}
  /metrics:
    get: {summary: Get the member's metrics, responses: {"200": {description: OK, content: {text/plain: {}, application/openmetrics-text: {}}}}}
  /api/openapi.json:
    get: {summary: Get the OpenAPI description, responses: {"200": {description: OK, content: {application/json: {schema: {type: object}}}}}}
  /api/schemas/{name}:
    get:
      summary: Get the JSON Schema of a configuration file
      description: The name is `alertmanager.json` or `tocsin.json`.
      responses: {"200": {description: OK, content: {application/json: {schema: {type: object}}}}, default: {$ref: "#/components/responses/TocsinError"}}
  /api/docs:
    get: {summary: Browse the OpenAPI description, responses: {"200": {$ref: "#/components/responses/Page"}}}
  /runbooks:
    get: {summary: Read the runbooks of the alerts on Tocsin itself, responses: {"200": {$ref: "#/components/responses/Page"}}}
  /manual:
    get:
      summary: Read the contents of the manual
      description: Without a final slash, it redirects to the address with one.
      responses: {"303": {$ref: "#/components/responses/Redirect"}, "200": {$ref: "#/components/responses/Page"}}
  /manual/{file}:
    get:
      summary: A page, image, stylesheet or script of the manual
      description: The file's path may contain slashes.
      responses:
        "200": {description: OK, content: {text/html: {}, text/css: {}, text/javascript: {}, image/png: {}, "image/svg+xml": {}}}
        default: {$ref: "#/components/responses/PageError"}
  /-/login:
    get:
      summary: Start an OpenID Connect login
      description: Requires oidc in the web configuration. A browser first gets a page that adds the fragment of its link to next.
      x-role: none
      x-example-status: 502
      parameters: [{name: next, in: query, description: The path to return to, schema: {type: string}}]
      responses: {"302": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/Page"}}
  /-/login/callback:
    get:
      summary: Complete an OpenID Connect login
      description: Requires oidc in the web configuration.
      x-role: none
      x-example-status: 400
      parameters:
        - {name: state, in: query, description: The id of the login attempt, schema: {type: string}}
        - {name: code, in: query, description: The authorization code, schema: {type: string}}
        - {name: error, in: query, description: The provider's error, schema: {type: string}}
      responses: {"302": {$ref: "#/components/responses/Redirect"}, default: {$ref: "#/components/responses/Page"}}
  /-/logout:
    post:
      summary: Remove the session cookie
      description: Requires oidc in the web configuration.
      x-role: none
      responses: {"200": {$ref: "#/components/responses/Page"}, default: {$ref: "#/components/responses/Page"}}
