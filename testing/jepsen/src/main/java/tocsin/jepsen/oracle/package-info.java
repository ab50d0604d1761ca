/// A workload whose oracle is an undisturbed Prometheus with the same targets and rules.
///
/// Prometheus and vmagent each scrape 2,500 series every 15 s and write with their default
/// settings. The harness sends OTLP as a Collector does, and an HA pair adds one steady series.
///
/// The workloads include hosts that die without stale markers, a sender that is down for four
/// minutes, rolling deploys, an ended canary, split scrapes, inhibition, ratios, joins and chained
/// recording rules. They also have timestamps that are always three or ten minutes old or that
/// jitter, a slow clock, a push every five minutes, a new pod in every push, blips, and rules on
/// the age of data.
///
/// The oracle gets every sample with a fixed delay, so it reads what a Prometheus without faults
/// would have scraped. Under `site-lag` only vmagent is held up, and the other site's pages must be
/// on time.
///
/// `IncidentChecker` and `OracleChecker` state what must be true, with these details:
///
/// - An incident that lay in a backlog and was overtaken need not be notified.
/// - An alert that missing samples make true must be resolved within a minute of their arrival. One
///   on a spike with old timestamps may fire then too, and be held.
/// - The final comparison leaves out the old samples, and the two alerts that read only those.
/// - Without a fault, no rewind starts after the first minute.
///
/// A fault extends deadlines to a minute after its end, and the tolerance starts again after
/// `downtime` and `cut-off`. A crash may repeat a notification that was just sent, and in a
/// partition each side notifies what its own samples show. If the tolerance ends during a failover,
/// an incident that begins within one failover of that end may continue the previous one.
@NullMarked
package tocsin.jepsen.oracle;

import org.jspecify.annotations.NullMarked;
