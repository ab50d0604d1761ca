/// Traces of requests and alerts, exported over OTLP.
///
/// For an hour, the spans of a group continue the trace of the request that made one of its alerts
/// fire or resolve, and link to the requests of the others. A member remembers this for 100,000
/// alerts. Trace context is passed neither to peers nor to receivers, so a member that knows an
/// alert only from a peer starts a new trace.
@NullMarked
package tocsin.server.tracing;

import org.jspecify.annotations.NullMarked;
