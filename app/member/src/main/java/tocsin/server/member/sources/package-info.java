/// Follows the senders of samples, and raises an alert when one falls silent.
///
/// Each member derives the state of sources from its samples and its configuration. Only that a
/// source is silent or retired is replicated, through `Absences`.
///
/// Without `per_source`, `InferredSources` finds the sources, and `MergedSources` the rules that
/// treat several as one. `Silences` tells the rules whose alerts to keep open. `PlannedEnds` says
/// how targets have ended, and `SenderFacts` records what samples will not show later.
///
/// A member reads each source's `up` every 5 s. A source is heard when its newest sample advances,
/// so a slow clock or a steady lag is no silence. When `up` stops, any other series counts, except
/// the results of rules and the members' own metrics.
///
/// | The source has | Timeout |
/// |---|---|
/// | An interval of up to a minute | Two intervals and a minute, and at least 90 s |
/// | One of up to 90 s | Three intervals |
/// | A longer one | Two intervals and 30 s, and at least 270 s |
/// | No series with two samples | 15 minutes |
/// | No sample, and is expected | 150 s |
///
/// The interval is the shortest among the `up` series that lasted until the newest sample.
/// `Watchdog` ends when the source is silent and that sample is three minutes old. `source_timeout`
/// replaces all these times.
///
/// The timeout starts again when a member starts, is paused, lacks its peers' recent samples, or
/// gains or loses the majority. Without a majority it runs only while another source reaches the
/// member. Meanwhile the `Watchdog` of an overdue source neither starts nor ends.
///
/// The alert outlasts the source's return by two intervals and the offset of the slowest group, and
/// by five minutes at most. A member that starts continues the alerts that its pipeline has.
///
/// An exporter may set the label that tells sources apart:
///
/// | If a value without `up` | It is |
/// |---|---|
/// | is named in `expect` or `only`, or its label also tells teams apart | a source |
/// | has no target with `up` in a source | a source |
/// | has only such targets | an exporter's label. Each target's series belong to the one source that has it |
/// | has both kinds | a source, with a warning, unless it is excluded |
///
/// A target is a pair of `job` and `instance`. A new value waits 10 s for its `up`, because a
/// scrape arrives in pieces.
///
/// If several sources have the same exporter's value, a result without `job` and `instance` gets
/// its source's value instead. Otherwise two sources would write one series.
///
/// A group has one copy for each source.
///
/// The copies for all sources are due together, and share one task for their queries. After 50 ms
/// more threads join it, so a slow source hardly delays another. Each copy has its own owner and
/// checkpoint.
///
/// Each has its own metrics, whose label `rule_group` names the source.
///
/// `SilentSourcesTest`, `InferredSourcesTest` and `RandomSendersTest` run this on whole members in
/// virtual time.
@NullMarked
package tocsin.server.member.sources;

import org.jspecify.annotations.NullMarked;
