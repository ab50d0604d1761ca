/// Start-up failures, signals and ordered shutdown.
///
/// If a start takes over 20 seconds, the ports open early for a liveness probe.
///
/// The Helm chart's members keep their ports closed instead, and their startup probe waits for 30
/// minutes. Tocsin recognises them by `--cluster.label=NAMESPACE/NAME` together with
/// `--cluster.peer=NAME:9094`.
@NullMarked
package tocsin.server.lifecycle;

import org.jspecify.annotations.NullMarked;
