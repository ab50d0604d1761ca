/// Traces of requests and alerts, exported over OTLP.
@NullMarked
package tocsin.server.tracing;

import org.jspecify.annotations.NullMarked;
