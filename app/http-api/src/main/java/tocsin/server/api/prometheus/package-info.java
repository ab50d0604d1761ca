/// Prometheus's HTTP API, version 1, as far as an evaluator of rules with a store of its own can
/// answer it: queries, rules, alerts, series, remote write, status.
@NullMarked
package tocsin.server.api.prometheus;

import org.jspecify.annotations.NullMarked;
