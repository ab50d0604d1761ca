/// Remote storages: queries through Prometheus's HTTP API, and remote write from a durable queue.
///
/// - Rule queries carry `nocache=1`, without which VictoriaMetrics evaluates 30 s early. A server
///   that rejects the parameter, such as Google's Managed Service for Prometheus, is asked again
///   without it, and does not get it any more.
///
/// - Each tenant has its own write queue, `remote-write/NAME@TENANT`, so one that the server
///   throttles delays no other. The metrics have that name in `remote_name`. A queue may use what
///   the others leave of `max_pending`, and always an equal share of it.
///
/// A managed service's token is renewed every four minutes, and while that fails, it is used until
/// it expires.
@NullMarked
package tocsin.storage.remote;

import org.jspecify.annotations.NullMarked;
