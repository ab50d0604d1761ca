/// Sends alerts from rules to external Alertmanagers as Prometheus does, with discovery,
/// relabelling and a queue for each target.
@NullMarked
package tocsin.alertmanagers;

import org.jspecify.annotations.NullMarked;
