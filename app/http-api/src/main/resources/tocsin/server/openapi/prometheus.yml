paths:
  /api/v1/query:
    get:
      summary: Evaluate an instant query
      parameters:
        - {name: query, in: query, required: true, description: A PromQL expression, schema: {type: string}, example: vector(1)}
        - {name: time, in: query, description: The evaluation time; defaults to now, schema: {type: string}}
        - {name: timeout, in: query, description: The evaluation timeout, schema: {type: string}}
        - {name: lookback_delta, in: query, description: How far back selectors look, schema: {type: string}}
        - {name: stats, in: query, description: Any value adds statistics, schema: {type: string}, example: all}
        - {name: limit, in: query, description: The maximum number of results, schema: {type: integer}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/QueryResponse"}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
    post:
      summary: Evaluate an instant query
      x-role: viewer
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              required: [query]
              properties:
                query: {type: string, description: A PromQL expression}
                time: {type: string, description: The evaluation time; defaults to now}
                timeout: {type: string, description: The evaluation timeout}
                lookback_delta: {type: string, description: How far back selectors look}
                stats: {type: string, description: Any value adds statistics}
                limit: {type: integer, description: The maximum number of results}
            example: {query: vector(1), stats: all}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/QueryResponse"}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/query_range:
    get:
      summary: Evaluate a range query
      parameters:
        - {name: query, in: query, required: true, description: A PromQL expression, schema: {type: string}, example: vector(1)}
        - {name: start, in: query, required: true, description: The start time, schema: {type: string}, example: "0"}
        - {name: end, in: query, required: true, description: The end time, schema: {type: string}, example: "60"}
        - {name: step, in: query, required: true, description: A duration or seconds, schema: {type: string}, example: "30s"}
        - {name: timeout, in: query, description: The evaluation timeout, schema: {type: string}}
        - {name: lookback_delta, in: query, description: How far back selectors look, schema: {type: string}}
        - {name: stats, in: query, description: Any value adds statistics, schema: {type: string}, example: all}
        - {name: limit, in: query, description: The maximum number of results, schema: {type: integer}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/QueryResponse"}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
    post:
      summary: Evaluate a range query
      x-role: viewer
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              required: [query, start, end, step]
              properties:
                query: {type: string, description: A PromQL expression}
                start: {type: string, description: The start time}
                end: {type: string, description: The end time}
                step: {type: string, description: A duration or seconds}
                timeout: {type: string, description: The evaluation timeout}
                lookback_delta: {type: string, description: How far back selectors look}
                stats: {type: string, description: Any value adds statistics}
                limit: {type: integer, description: The maximum number of results}
            example: {query: vector(1), start: "0", end: "60", step: "30s", stats: all}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/QueryResponse"}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/query_exemplars:
    get:
      summary: List exemplars
      parameters:
        - {name: query, in: query, required: true, description: A PromQL expression, schema: {type: string}, example: up}
        - {name: start, in: query, description: The start time, schema: {type: string}}
        - {name: end, in: query, description: The end time, schema: {type: string}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/ExemplarsResponse"}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
    post:
      summary: List exemplars
      x-role: viewer
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              required: [query]
              properties:
                query: {type: string, description: A PromQL expression}
                start: {type: string, description: The start time}
                end: {type: string, description: The end time}
            example: {query: up}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/ExemplarsResponse"}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/format_query:
    get:
      summary: Format an expression
      parameters: [{name: query, in: query, required: true, description: A PromQL expression, schema: {type: string}, example: vector(1)}]
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema: {type: object, required: [status, data], properties: {status: {type: string, enum: [success]}, data: {type: string}}}
        default: {$ref: "#/components/responses/PrometheusError"}
    post:
      summary: Format an expression
      x-role: viewer
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {type: object, required: [query], properties: {query: {type: string, description: A PromQL expression}}}
            example: {query: vector(1)}
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema: {type: object, required: [status, data], properties: {status: {type: string, enum: [success]}, data: {type: string}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/parse_query:
    get:
      summary: Get the syntax tree of an expression
      parameters: [{name: query, in: query, required: true, description: A PromQL expression, schema: {type: string}, example: vector(1)}]
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema: {type: object, required: [status, data], properties: {status: {type: string, enum: [success]}, data: {type: object}}}
        default: {$ref: "#/components/responses/PrometheusError"}
    post:
      summary: Get the syntax tree of an expression
      x-role: viewer
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: {type: object, required: [query], properties: {query: {type: string, description: A PromQL expression}}}
            example: {query: vector(1)}
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema: {type: object, required: [status, data], properties: {status: {type: string, enum: [success]}, data: {type: object}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/series:
    get:
      summary: List series
      parameters:
        - {name: "match[]", in: query, required: true, description: Series selectors, schema: {type: array, items: {type: string}}, example: [ALERTS]}
        - {name: start, in: query, description: The start time, schema: {type: string}}
        - {name: end, in: query, description: The end time, schema: {type: string}}
        - {name: limit, in: query, description: The maximum number of results, schema: {type: integer}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/SeriesResponse"}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
    post:
      summary: List series
      x-role: viewer
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              required: ["match[]"]
              properties:
                "match[]": {type: array, items: {type: string}, description: Series selectors}
                start: {type: string, description: The start time}
                end: {type: string, description: The end time}
                limit: {type: integer, description: The maximum number of results}
            example: {"match[]": [ALERTS]}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/SeriesResponse"}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/labels:
    get:
      summary: List label names
      parameters:
        - {name: "match[]", in: query, description: Series selectors, schema: {type: array, items: {type: string}}}
        - {name: start, in: query, description: The start time, schema: {type: string}}
        - {name: end, in: query, description: The end time, schema: {type: string}}
        - {name: limit, in: query, description: The maximum number of results, schema: {type: integer}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/NamesResponse"}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
    post:
      summary: List label names
      x-role: viewer
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              properties:
                "match[]": {type: array, items: {type: string}, description: Series selectors}
                start: {type: string, description: The start time}
                end: {type: string, description: The end time}
                limit: {type: integer, description: The maximum number of results}
            example: {}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/NamesResponse"}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/label/{name}/values:
    get:
      summary: List the values of a label
      parameters:
        - {name: "match[]", in: query, description: Series selectors, schema: {type: array, items: {type: string}}}
        - {name: start, in: query, description: The start time, schema: {type: string}}
        - {name: end, in: query, description: The end time, schema: {type: string}}
        - {name: limit, in: query, description: The maximum number of results, schema: {type: integer}}
      responses:
        "200": {description: OK, content: {application/json: {schema: {$ref: "#/components/schemas/NamesResponse"}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/metadata:
    get:
      summary: List metric metadata
      parameters:
        - {name: metric, in: query, description: A metric name, schema: {type: string}}
        - {name: limit, in: query, description: The maximum number of results, schema: {type: integer}}
        - {name: limit_per_metric, in: query, description: The maximum number of entries for each metric, schema: {type: integer}}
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
                    additionalProperties:
                      type: array
                      items:
                        type: object
                        required: [type, unit, help]
                        properties: {type: {type: string}, unit: {type: string}, help: {type: string}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/rules:
    get:
      summary: List rule groups
      parameters:
        - {name: type, in: query, description: The kind of rule, schema: {type: string, enum: [alert, record]}}
        - {name: "rule_name[]", in: query, description: Rule names, schema: {type: array, items: {type: string}}}
        - {name: "rule_group[]", in: query, description: Group names, schema: {type: array, items: {type: string}}}
        - {name: "file[]", in: query, description: Rule files, schema: {type: array, items: {type: string}}}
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
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/alerts:
    get:
      summary: List the pending and firing alerts of rules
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
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/alertmanagers:
    get:
      summary: List external Alertmanagers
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
                    required: [activeAlertmanagers, droppedAlertmanagers]
                    properties:
                      activeAlertmanagers: {type: array, items: {type: object, required: [url], properties: {url: {type: string}}}}
                      droppedAlertmanagers: {type: array, items: {type: object, required: [url], properties: {url: {type: string}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/write:
    post:
      summary: Ingest samples by remote write 1.0 or 2.0
      x-role: sender
      requestBody: {required: true, description: A Snappy-compressed write request, content: {application/x-protobuf: {}}}
      responses: {"204": {description: OK}, default: {$ref: "#/components/responses/PrometheusError"}}
  /api/v1/read:
    post:
      summary: Read samples by remote read
      x-role: viewer
      requestBody: {required: true, description: A Snappy-compressed read request, content: {application/x-protobuf: {}}}
      responses:
        "200": {description: OK, content: {application/x-protobuf: {}, application/x-streamed-protobuf: {}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /federate:
    get:
      summary: Get the newest sample of each matching series, for federation
      parameters:
        - {name: "match[]", in: query, description: Series selectors, schema: {type: array, items: {type: string}}, example: [ALERTS]}
      responses:
        "200": {description: OK, content: {text/plain: {}, application/vnd.google.protobuf: {}}}
        default: {description: An error, content: {text/plain: {}}}
  /api/v1/otlp/v1/metrics:
    post:
      summary: Ingest OpenTelemetry metrics
      x-role: sender
      description: Requires --web.enable-otlp-receiver.
      requestBody: {required: true, description: An ExportMetricsServiceRequest, content: {application/x-protobuf: {}, application/json: {}}}
      responses: {"200": {description: OK}, default: {$ref: "#/components/responses/PrometheusError"}}
  /api/v1/admin/tsdb/delete_series:
    post:
      summary: Delete samples
      description: Requires --web.enable-admin-api.
      x-role: admin
      parameters:
        - {name: "match[]", in: query, required: true, description: Series selectors, schema: {type: array, items: {type: string}}, example: [obsolete_metric]}
        - {name: start, in: query, description: The start time, schema: {type: string}}
        - {name: end, in: query, description: The end time, schema: {type: string}}
      responses: {"204": {description: OK}, default: {$ref: "#/components/responses/PrometheusError"}}
    put:
      summary: Delete samples
      description: Requires --web.enable-admin-api.
      x-role: admin
      parameters:
        - {name: "match[]", in: query, required: true, description: Series selectors, schema: {type: array, items: {type: string}}, example: [obsolete_metric]}
        - {name: start, in: query, description: The start time, schema: {type: string}}
        - {name: end, in: query, description: The end time, schema: {type: string}}
      responses: {"204": {description: OK}, default: {$ref: "#/components/responses/PrometheusError"}}
  /api/v1/admin/tsdb/clean_tombstones:
    post:
      summary: Remove deleted samples from disk
      description: Requires --web.enable-admin-api.
      x-role: admin
      responses: {"204": {description: OK}, default: {$ref: "#/components/responses/PrometheusError"}}
    put:
      summary: Remove deleted samples from disk
      description: Requires --web.enable-admin-api.
      x-role: admin
      responses: {"204": {description: OK}, default: {$ref: "#/components/responses/PrometheusError"}}
  /api/v1/admin/tsdb/snapshot:
    post:
      summary: Take a snapshot of the samples
      description: Requires --web.enable-admin-api.
      x-role: admin
      parameters: [{name: skip_head, in: query, description: Leave out samples that are not yet in a block, schema: {type: boolean}}]
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                required: [status, data]
                properties: {status: {type: string, enum: [success]}, data: {type: object, required: [name], properties: {name: {type: string}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
    put:
      summary: Take a snapshot of the samples
      description: Requires --web.enable-admin-api.
      x-role: admin
      parameters: [{name: skip_head, in: query, description: Leave out samples that are not yet in a block, schema: {type: boolean}}]
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                required: [status, data]
                properties: {status: {type: string, enum: [success]}, data: {type: object, required: [name], properties: {name: {type: string}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/features:
    get:
      summary: List supported features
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
                  data: {type: object, additionalProperties: {type: object, additionalProperties: {type: boolean}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/status/buildinfo:
    get:
      summary: Get the version
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                required: [status, data]
                properties: {status: {type: string, enum: [success]}, data: {$ref: "#/components/schemas/BuildInfo"}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/status/config:
    get:
      summary: Get the rule engine configuration
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                required: [status, data]
                properties: {status: {type: string, enum: [success]}, data: {type: object, required: [yaml], properties: {yaml: {type: string}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/status/flags:
    get:
      summary: Get the flags
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                required: [status, data]
                properties: {status: {type: string, enum: [success]}, data: {type: object, additionalProperties: {type: string}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/status/runtimeinfo:
    get:
      summary: Get runtime information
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
                    required: [startTime, CWD, hostname, serverTime, reloadConfigSuccess, lastConfigTime, corruptionCount, goroutineCount, GOMAXPROCS, GOMEMLIMIT, GOGC, GODEBUG, storageRetention]
                    properties:
                      startTime: {type: string, format: date-time}
                      CWD: {type: string}
                      hostname: {type: string}
                      serverTime: {type: string, format: date-time}
                      reloadConfigSuccess: {type: boolean}
                      lastConfigTime: {type: string, format: date-time}
                      corruptionCount: {type: integer}
                      goroutineCount: {type: integer}
                      GOMAXPROCS: {type: integer}
                      GOMEMLIMIT: {type: integer}
                      GOGC: {type: string}
                      GODEBUG: {type: string}
                      storageRetention: {type: string}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/status/tsdb:
    get:
      summary: Get cardinality statistics of the series in memory
      parameters: [{name: limit, in: query, description: The maximum number of results, schema: {type: integer}}]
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
                    required: [headStats, seriesCountByMetricName, labelValueCountByLabelName, memoryInBytesByLabelName, seriesCountByLabelValuePair]
                    properties:
                      headStats:
                        type: object
                        required: [numSeries, numLabelPairs, chunkCount, minTime, maxTime]
                        properties:
                          numSeries: {type: integer}
                          numLabelPairs: {type: integer}
                          chunkCount: {type: integer}
                          minTime: {type: integer}
                          maxTime: {type: integer}
                      seriesCountByMetricName: {$ref: "#/components/schemas/Counts"}
                      labelValueCountByLabelName: {$ref: "#/components/schemas/Counts"}
                      memoryInBytesByLabelName: {$ref: "#/components/schemas/Counts"}
                      seriesCountByLabelValuePair: {$ref: "#/components/schemas/Counts"}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/status/tsdb/blocks:
    get:
      summary: List the blocks of the embedded store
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
                    required: [blocks]
                    properties: {blocks: {type: array, items: {type: object, description: The block's meta.json}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/status/walreplay:
    get:
      summary: Get the progress of WAL replay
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
                    required: [min, max, current]
                    properties: {min: {type: integer}, max: {type: integer}, current: {type: integer}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/notifications:
    get:
      summary: List server notices (always empty)
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                required: [status, data]
                properties: {status: {type: string, enum: [success]}, data: {type: array, items: {type: object}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/targets:
    get:
      summary: List scrape targets (always empty)
      parameters: [{name: state, in: query, description: The kind of target, schema: {type: string, enum: [any, active, dropped]}}]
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
                    required: [activeTargets, droppedTargets]
                    properties:
                      activeTargets: {type: array, items: {type: object}}
                      droppedTargets: {type: array, items: {type: object}}
                      droppedTargetCounts: {type: object, additionalProperties: {type: integer}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/targets/metadata:
    get:
      summary: List target metadata (always empty)
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                type: object
                required: [status, data]
                properties: {status: {type: string, enum: [success]}, data: {type: array, items: {type: object}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/scrape_pools:
    get:
      summary: List scrape pools (always empty)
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
                  data: {type: object, required: [scrapePools], properties: {scrapePools: {type: array, items: {type: string}}}}
        default: {$ref: "#/components/responses/PrometheusError"}
  /api/v1/targets/relabel_steps:
    get:
      summary: "Always fails, because there are no scrape targets"
      x-example-status: 400
      responses: {"400": {$ref: "#/components/responses/PrometheusError"}, default: {$ref: "#/components/responses/PrometheusError"}}
  /api/v1/scrape_pools/config:
    get:
      summary: "Always fails, because there are no scrape pools"
      x-example-status: 404
      responses: {"404": {$ref: "#/components/responses/PrometheusError"}, default: {$ref: "#/components/responses/PrometheusError"}}
components:
  responses:
    PrometheusError:
      description: "400 for invalid input, 422 for a failed query, 503 on timeout or overload"
      content:
        application/json:
          schema:
            type: object
            required: [status, errorType, error]
            properties: {status: {type: string, enum: [error]}, errorType: {type: string}, error: {type: string}}
        text/plain: {}
  schemas:
    QueryResponse:
      type: object
      required: [status, data]
      properties:
        status: {type: string, enum: [success]}
        data:
          type: object
          required: [resultType, result]
          properties:
            resultType: {type: string, enum: [vector, matrix, scalar, string]}
            result: {$ref: "#/components/schemas/QueryResult"}
            stats:
              type: object
              required: [timings, samples]
              properties: {timings: {type: object, additionalProperties: {type: number}}, samples: {type: object}}
        warnings: {type: array, items: {type: string}}
        infos: {type: array, items: {type: string}}
    QueryResult: {anyOf: [{type: array, items: {$ref: "#/components/schemas/Series"}}, {$ref: "#/components/schemas/Sample"}]}
    Series:
      type: object
      required: [metric]
      properties:
        metric: {$ref: "#/components/schemas/Labels"}
        value: {$ref: "#/components/schemas/Sample"}
        values: {type: array, items: {$ref: "#/components/schemas/Sample"}}
        histogram: {$ref: "#/components/schemas/HistogramSample"}
        histograms: {type: array, items: {$ref: "#/components/schemas/HistogramSample"}}
    Sample: {type: array, description: Unix seconds and the value, prefixItems: [{type: number}, {type: string}], minItems: 2, maxItems: 2}
    HistogramSample:
      type: array
      description: Unix seconds and the histogram
      prefixItems:
        - {type: number}
        - type: object
          required: [count, sum]
          properties: {count: {type: string}, sum: {type: string}, buckets: {type: array, items: {$ref: "#/components/schemas/Bucket"}}}
      minItems: 2
      maxItems: 2
    Bucket:
      type: array
      description: "Boundary rule, lower bound, upper bound and count"
      prefixItems: [{type: integer}, {type: string}, {type: string}, {type: string}]
      minItems: 4
      maxItems: 4
    SeriesResponse:
      type: object
      required: [status, data]
      properties:
        status: {type: string, enum: [success]}
        data: {type: array, items: {$ref: "#/components/schemas/Labels"}}
        warnings: {type: array, items: {type: string}}
        infos: {type: array, items: {type: string}}
    NamesResponse:
      type: object
      required: [status, data]
      properties:
        status: {type: string, enum: [success]}
        data: {type: array, items: {type: string}}
        warnings: {type: array, items: {type: string}}
        infos: {type: array, items: {type: string}}
    ExemplarsResponse:
      type: object
      required: [status, data]
      properties:
        status: {type: string, enum: [success]}
        data:
          type: array
          items:
            type: object
            required: [seriesLabels, exemplars]
            properties:
              seriesLabels: {$ref: "#/components/schemas/Labels"}
              exemplars:
                type: array
                items:
                  type: object
                  required: [labels, value, timestamp]
                  properties: {labels: {$ref: "#/components/schemas/Labels"}, value: {type: string}, timestamp: {type: number}}
    Counts: {type: array, items: {type: object, required: [name, value], properties: {name: {type: string}, value: {type: integer}}}}
    RuleGroup:
      type: object
      required: [name, file, interval, limit, evaluationTime, lastEvaluation, rules]
      properties:
        name: {type: string}
        file: {type: string}
        interval: {type: number}
        limit: {type: integer}
        evaluationTime: {type: number}
        lastEvaluation: {type: string, format: date-time, description: When the last evaluation began.}
        lastScheduled: {type: string, format: date-time, description: The time that it was scheduled for.}
        rules: {type: array, items: {$ref: "#/components/schemas/Rule"}}
    Rule:
      type: object
      required: [type, name, query, health, evaluationTime, lastEvaluation]
      properties:
        type: {type: string, enum: [alerting, recording]}
        name: {type: string}
        query: {type: string}
        health: {type: string}
        lastError: {type: string}
        evaluationTime: {type: number}
        lastEvaluation: {type: string, format: date-time, description: When the last evaluation began.}
        lastScheduled: {type: string, format: date-time, description: The time that it was scheduled for.}
        labels: {$ref: "#/components/schemas/Labels"}
        annotations: {$ref: "#/components/schemas/Labels"}
        state: {type: string}
        duration: {type: number}
        keepFiringFor: {type: number}
        alerts: {type: [array, "null"], items: {$ref: "#/components/schemas/RuleAlert"}, description: Null with exclude_alerts}
    RuleAlert:
      type: object
      required: [labels, annotations, state, value]
      properties:
        labels: {$ref: "#/components/schemas/Labels"}
        annotations: {$ref: "#/components/schemas/Labels"}
        state: {type: string}
        activeAt: {type: string, format: date-time}
        keepFiringSince: {type: string, format: date-time}
        value: {type: string}
