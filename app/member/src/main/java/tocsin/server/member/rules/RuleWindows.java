package tocsin.server.member.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.config.settings.Storages;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.metering.RequestMemory;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.Problem.State;
import tocsin.problem.ProblemKind;
import tocsin.promql.ast.Expr;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.rules.promql.Selectors;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.samples.QueryPart;
import tocsin.storage.local.Retention;
import tocsin.storage.local.Retention.Knowledge;
import tocsin.storage.local.Retention.Window;
import tocsin.storage.local.RetentionLimits;

/// Passes to the embedded store how far back the rules read it, and finds the rules whose windows a
/// limit of retention cuts.
public final class RuleWindows implements Detector {
  private final Retention retention;
  private final QueryPart queries;
  private final RoutedStorages storages;
  private volatile List<Reader> readers = List.of();
  private List<Window> windows = List.of();
  private boolean hasSeenAll;

  /// @param isLive false in shadow mode, and for a window whose start is unknown
  private record Reader(String rule, Optional<Scope> team, boolean isLive, Window window) {}

  public RuleWindows(Retention retention, QueryPart queries, RoutedStorages storages) {
    this.retention = retention;
    this.queries = queries;
    this.storages = storages;
  }

  /// Takes the windows of the rules in force. [#apply] passes them on.
  public void loaded(Configuration configuration) {
    var found = new ArrayList<Reader>();
    for (RuleGroupSpec group : configuration.rules()) {
      Optional<Storages.Storage> external =
          configuration.settings().storages().named(storages.nameOf(group));
      if (external.isEmpty() || !(external.get().source() instanceof Storages.Source.Query)) {
        group.rules().forEach(rule -> collect(configuration, group, rule, found));
      }
    }
    readers = List.copyOf(found);
    windows = found.stream().map(Reader::window).toList();
  }

  /// Lets the store delete what the loaded rules do not read.
  ///
  /// @param isComplete false while a source of rules, such as Kubernetes, has not delivered them
  public void apply(boolean isComplete) {
    hasSeenAll |= isComplete;
    retention.keep(windows, hasSeenAll ? Knowledge.ALL : Knowledge.SOME);
  }

  private void collect(
      Configuration configuration, RuleGroupSpec group, RuleSpec rule, List<Reader> into) {
    Expr expr;
    // A reload that has been accepted must not fail on the budget of its request.
    try (var _ = RequestMemory.uncharged()) {
      expr = queries.parse(rule.expression());
    }
    List<List<Matcher>> selectors = Selectors.of(expr);
    List<Duration> reaches = Selectors.reaches(expr, queries.options().lookback());
    Duration offset =
        group.queryOffset().orElse(configuration.settings().evaluation().queryOffset());
    boolean isShadow =
        configuration.settings().shadowRules().filter(all -> all.isShadow(group)).isPresent();
    for (int i = 0; i < selectors.size(); i++) {
      List<Matcher> written = selectors.get(i);
      if (!readsEmbeddedStore(group, written)) {
        continue;
      }
      var window =
          new Window(
              group.key() + ";" + rule.name() + ";" + i,
              group.readScope().map(scope -> scope.confine(written)).orElse(written),
              reaches.get(i).plus(offset));
      boolean isLive = !isShadow && !Selectors.isUnbounded(window.reach());
      into.add(new Reader(rule.name(), group.scope(), isLive, window));
    }
  }

  /// The rules of another storage read their own results from the embedded store.
  private boolean readsEmbeddedStore(RuleGroupSpec group, List<Matcher> matchers) {
    String storage = storages.nameOf(group);
    if (storage.equals(Storages.LOCAL)) {
      return true;
    }
    Set<String> recorded = storages.recordedNames(storage);
    return matchers.stream()
        .filter(matcher -> matcher.name().equals(Labels.METRIC_NAME))
        .anyMatch(matcher -> recorded.stream().anyMatch(matcher::matches));
  }

  @Override
  public List<Problem> find(Instant now) {
    Optional<Duration> time = retention.limits().time();
    var byTeam = new LinkedHashMap<Optional<Scope>, List<Reader>>();
    for (Reader reader : readers) {
      boolean isTooLong = time.isPresent() && reader.window().reach().compareTo(time.get()) > 0;
      if (isTooLong || retention.hasLostSamples(reader.window(), now)) {
        byTeam.computeIfAbsent(reader.team(), _ -> new ArrayList<>()).add(reader);
      }
    }
    var found = new ArrayList<Problem>();
    byTeam.forEach((team, cut) -> found.add(problem(cut, now).ownedBy(team)));
    return found;
  }

  private Problem problem(List<Reader> cut, Instant now) {
    List<Reader> losing =
        cut.stream()
            .filter(each -> each.isLive() && retention.hasLostSamples(each.window(), now))
            .toList();
    String names = Problem.names((losing.isEmpty() ? cut : losing).stream().map(Reader::rule));
    Duration longest =
        cut.stream()
            .map(each -> each.window().reach())
            .max(Comparator.naturalOrder())
            .orElseThrow();
    return new Problem(
        ProblemKind.RETENTION_TOO_SHORT,
        Labels.EMPTY,
        losing.isEmpty() ? State.QUIET : State.FIRING,
        losing.isEmpty()
            ? "Rules read further back than the retention keeps samples: " + names
            : "The retention has deleted samples that rules read: " + names,
        advice(longest));
  }

  private String advice(Duration longest) {
    RetentionLimits limits = retention.limits();
    String reach =
        Selectors.isUnbounded(longest)
            ? "They read a fixed time. "
            : "They read back " + DurationText.format(longest) + ". ";
    if (limits.time().isPresent() && longest.compareTo(limits.time().get()) > 0) {
      return reach
          + "Remove or raise --storage.samples.retention="
          + DurationText.format(limits.time().get())
          + ", or shorten their windows.";
    }
    return reach
        + (limits.bytes().isPresent()
            ? "Raise --storage.samples.retention-size"
            : "The samples exceed their share of the disk. Add space, set"
                + " --storage.samples.retention-size")
        + ", or shorten their windows.";
  }
}
