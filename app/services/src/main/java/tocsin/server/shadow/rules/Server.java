package tocsin.server.shadow.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;

/// A Prometheus or vmalert as one round found it.
///
/// @param name its address, without credentials
/// @param showsConfig whether `labelling` is known
/// @param defaultOffset for groups without a `query_offset`; empty if it is not shown
/// @param otherReplicas those that scrape for themselves, and so have other samples
record Server(
    String name,
    Labelling labelling,
    boolean showsConfig,
    Optional<Duration> defaultOffset,
    Series.Source storage,
    List<Series.Source> otherReplicas,
    List<Server.Rule> rules) {
  /// Whether its samples belong to a source. Those of every server belong to the empty one.
  boolean sendsAs(Labels source) {
    return labelling.external().retain(source.toMap().keySet()).equals(source);
  }

  /// A rule as the server's API shows it.
  ///
  /// @param evaluated whether it has run since the server loaded it
  /// @param error empty if its last evaluation succeeded
  record Rule(
      ComparisonEntry.Name name,
      Group group,
      String expression,
      Duration holdFor,
      Duration keepFiringFor,
      Labels labels,
      Labels annotations,
      boolean evaluated,
      String error,
      List<Alert> alerts) {}

  /// The group of a rule. Prometheus does not show its offset, and vmalert not its limit.
  record Group(
      Duration interval,
      Optional<Integer> limit,
      Optional<Duration> offset,
      Instant lastEvaluation) {}

  /// A pending or firing alert.
  record Alert(Labels labels, boolean firing, Instant activeAt) {}
}
