/// Explanations, history searches and the noise report, as the API and the pages share them.
///
/// A team sees another team's inhibiting alert only as "an alert outside your scope", and a wider
/// silence only in the history of the alerts that it muted. It learns that a missed incident was
/// muted, but not by what. Only a reader without a scope learns that a metric exists outside one.
///
/// A member checks up to 100 series a second of a standby replica, so a series that only the
/// standby sends may take a while to be noticed.
///
/// For `samples-behind` and `backlog-not-evaluated`, each member remembers the late samples of up
/// to four series of 4,000 metrics, until it restarts.
@NullMarked
package tocsin.server.explain;

import org.jspecify.annotations.NullMarked;
