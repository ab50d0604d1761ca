/// Sends alerts from rules to external Alertmanagers as Prometheus does, with discovery,
/// relabelling and a queue for each target.
///
/// Each tenant has its own request in flight, and a full queue drops the alerts of the tenant that
/// has most.
///
/// A reload keeps the queues of unchanged entries. At shutdown, they drain for up to 30 s.
@NullMarked
package tocsin.alertmanagers;

import org.jspecify.annotations.NullMarked;
