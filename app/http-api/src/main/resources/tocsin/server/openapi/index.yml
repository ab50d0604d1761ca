# The root of the OpenAPI description. The paths and components of each tag are in TAG.yml.
# ApiDescription adds each operation's tag, id, path parameters and the responses 401 and 403.
# A body without a schema gets that of its media type.
#
#   x-role            the required role, or none. Default: viewer for GET and HEAD, otherwise editor
#   x-example-status  the status of the example request, if it fails on a member with default settings
#
# OpenApiTest sends every operation's examples to a member and validates the response.
openapi: 3.1.0
info:
  title: Tocsin
  description: The HTTP routes of a Tocsin member. Authentication applies only if the web configuration enables it.
  license: {name: Apache-2.0, identifier: Apache-2.0}
tags:
  - {name: Alertmanager, description: Alertmanager's API v2.}
  - {name: Prometheus, description: Prometheus's API v1. Times are RFC 3339 or Unix seconds.}
  - {name: Mimir, description: "Mimir's configuration API, with --web.enable-config-api. X-Scope-OrgID names the tenant. The Prometheus API is also served below /mimir/prometheus, Alertmanager's below /mimir/alertmanager, remote write at /mimir/api/v1/push, and readiness at /mimir/ready."}
  - {name: Tocsin, description: Tocsin's own API. Times are RFC 3339.}
  - {name: Management, description: "Health, metrics, reload and login."}
  - {name: Console, description: Pages and forms for browsers. Forms must come from the same origin. Programs should use the APIs.}
security: [{}, {password: []}, {token: []}, {session: []}]
components:
  securitySchemes:
    password: {type: http, scheme: basic}
    token: {type: http, scheme: bearer}
    session: {type: apiKey, in: cookie, name: tocsin_session}
  responses:
    Unauthorized: {description: The credentials are missing or wrong, content: {text/plain: {}}}
    Forbidden: {description: "The user lacks the role, or the request came from another site", content: {text/plain: {}, text/html: {}, application/json: {schema: {}}}}
    Page: {description: A page, content: {text/html: {}}}
    Redirect: {description: A redirect to the next page}
  schemas:
    Labels: {type: object, additionalProperties: {type: string}}
