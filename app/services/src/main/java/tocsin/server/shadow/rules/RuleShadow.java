package tocsin.server.shadow.rules;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import tocsin.config.settings.ShadowRules;
import tocsin.loop.EventLoop;
import tocsin.promql.ast.Printer;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.rules.InheritedTimer;
import tocsin.rules.RuleGroupView;

/// Follows the servers whose rules are being moved, and reports how Tocsin's compare.
///
/// In each round, every member reads the servers' rules and passes the `for` timers that are to be
/// continued to its rule engine, because any member may own a group. One member also compares the
/// rules, and publishes what has changed in a replicated map. Every member answers the report from
/// that map, and the next member continues from it if the comparing one stops.
///
/// While any server is unreachable nothing is compared, since its rules would look absent.
public final class RuleShadow {
  /// Rules beyond this number are left out, with a warning.
  static final int MAX_RULES = 20_000;

  private static final String ROUND = "round";

  /// An unchanged entry is written again after this time, so that it does not expire.
  private static final Duration REFRESH = Duration.ofDays(1);

  /// A report is outdated when this much more than three intervals has passed since a round.
  private static final Duration OUTDATED = Duration.ofMinutes(2);

  /// How long after the last response the servers' timers are still continued.
  private static final Duration TIMERS_VALID = Duration.ofMinutes(2);

  private final EventLoop loop;
  private final ReplicatedMap<String, ComparisonEntry> map;

  /// A copy of the map, which any thread may read.
  private final Map<String, ComparisonEntry> entries = new ConcurrentHashMap<>();

  private final LocalRules local;
  private final BooleanSupplier compares;
  private volatile Optional<Following> following = Optional.empty();
  private RuleComparisons comparisons = new RuleComparisons();
  private final Map<String, Seen> lastSeen = new HashMap<>();

  /// An alerting rule as the servers last showed it.
  private record Seen(List<RulePair.Theirs> rules, Instant at, Instant until) {}

  /// The configuration, with a client for each of its servers.
  public record Following(ShadowRules config, List<ServerClient> clients) {}

  /// Call it on the loop.
  ///
  /// @param compares whether this is the member that compares; called on the loop
  public RuleShadow(
      Replication replication,
      EventLoop loop,
      LocalRules local,
      BooleanSupplier compares,
      PrometheusRegistry registry) {
    this.loop = loop;
    this.map = replication.open(ComparisonSchema.MAP, loop);
    this.local = local;
    this.compares = compares;
    map.forEach(entries::put);
    map.watch((key, _, after) -> entries.compute(key, (_, _) -> after.orElse(null)));
    GaugeWithCallback.builder()
        .name("tocsin_shadow_rule_groups")
        .help(
            "Rule groups that are being moved, by mode and by the verdict on their"
                + " current state.")
        .labelNames("mode", "verdict")
        .callback(gauge ->
            report(RulesQuery.CURRENT).groups().stream()
                .collect(
                    Collectors.groupingBy(
                        group -> List.of(group.mode().label(), group.verdict().label()),
                        Collectors.counting()))
                .forEach((labels, count) ->
                    gauge.call(count.doubleValue(), labels.toArray(String[]::new))))
        .register(registry);
    GaugeWithCallback.builder()
        .name("tocsin_shadow_rule_warnings")
        .help(
            "Warnings of the rules' shadow report, such as a group for which nothing"
                + " notifies.")
        .callback(gauge -> gauge.call(warnings().size()))
        .register(registry);
  }

  /// Applies a configuration from the next round on.
  public void use(Optional<Following> next) {
    following = next;
  }

  /// Runs one round. Blocks; one thread at a time.
  public void round() throws InterruptedException {
    Following current = following.orElse(null);
    if (current == null) {
      comparisons = new RuleComparisons();
      lastSeen.clear();
      local.inherit(List.of());
      return;
    }
    ShadowRules config = current.config();
    Map<String, ComparisonEntry.Rule> published = published();
    boolean comparing = loop.ask(compares::getAsBoolean).join();
    if (!comparing) {
      comparisons = new RuleComparisons();
    }
    var servers = new ArrayList<Server>();
    var errors = new ArrayList<String>();
    for (ServerClient client : current.clients()) {
      try {
        servers.add(client.fetch());
      } catch (IOException e) {
        errors.add("The comparison is paused, because a server cannot be read: " + e.getMessage());
      }
    }
    Instant now = loop.now().truncatedTo(ChronoUnit.MILLIS);
    List<RuleGroupView> groups = local.groups();
    List<RulePair> pairs = RulePairing.of(groups, servers, config, this::format);
    inherit(pairs, published, config, now);
    if (!comparing) {
      return;
    }
    if (!errors.isEmpty()) {
      publish(Map.of(ROUND, new ComparisonEntry.Round(now, errors, List.of())));
      return;
    }
    var warnings =
        new ArrayList<>(SetupCheck.warnings(pairs, groups, servers, config, local.labelling()));
    if (pairs.size() > MAX_RULES) {
      warnings.add(
          "Only the first "
              + MAX_RULES
              + " rules are compared. Select fewer with shadow_rules.groups.");
      pairs = pairs.subList(0, MAX_RULES);
    }
    SequencedMap<String, ComparisonEntry> changes =
        changes(published, comparisons.next(pairs, published, config, local, now), now);
    changes.put(
        ROUND,
        new ComparisonEntry.Round(
            loop.now(), warnings, SetupCheck.notes(pairs, servers, config, local)));
    publish(changes);
  }

  private String format(String expression) {
    try {
      return Printer.print(local.parse(expression));
    } catch (IllegalArgumentException _) {
      return expression.strip();
    }
  }

  /// A group may go live and leave its server between two rounds, so a rule continues the timers
  /// that a server had last, for a little longer than the rule's next evaluation takes.
  private void inherit(
      List<RulePair> pairs,
      Map<String, ComparisonEntry.Rule> published,
      ShadowRules config,
      Instant now) {
    lastSeen.values().removeIf(seen -> seen.until().isBefore(now));
    var timers = new ArrayList<InheritedTimer>();
    for (RulePair pair : pairs) {
      if (pair.ours().isEmpty() || !pair.name().alerting()) {
        continue;
      }
      if (!pair.theirs().isEmpty()) {
        lastSeen.put(
            pair.key(), new Seen(pair.theirs(), now, now.plus(pair.interval()).plus(TIMERS_VALID)));
      }
      Seen seen = lastSeen.get(pair.key());
      if (seen != null) {
        ComparisonEntry.Rule entry = published.get(pair.key());
        Instant limit =
            RuleComparisons.inheritLimit(
                pair,
                entry != null && RuleComparisons.continues(entry, pair) ? entry.since() : now);
        var last = new RulePair(pair.key(), pair.position(), pair.ours(), seen.rules());
        AlertPair.of(last, local.labelling(), config.ignoredLabels()).stream()
            .flatMap(alert -> alert.timers(pair.ours().get(), limit).stream())
            // An occurrence that began after the server was read may be a new one.
            .filter(timer -> timer.pendingSince().isBefore(seen.at()))
            .forEach(timers::add);
      }
    }
    local.inherit(timers);
  }

  private static SequencedMap<String, ComparisonEntry> changes(
      Map<String, ComparisonEntry.Rule> published,
      Map<String, ComparisonEntry.Rule> next,
      Instant now) {
    var changes = new LinkedHashMap<String, ComparisonEntry>();
    published.keySet().stream()
        .filter(key -> !next.containsKey(key))
        .forEach(key -> changes.put(key, new ComparisonEntry.Removed(now)));
    next.forEach((key, entry) -> {
      ComparisonEntry.Rule before = published.get(key);
      if (before == null
          || before.at().plus(REFRESH).isBefore(now)
          || !before.writtenAt(now).equals(entry)) {
        changes.put(key, entry);
      }
    });
    return changes;
  }

  /// The writes are not awaited, so a slow disk or peer does not delay the next round.
  private void publish(Map<String, ComparisonEntry> changes) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("the round's queries were cut short");
    }
    loop.ask(
            () -> {
              ReplicatedMap.Writes<String, ComparisonEntry> writes = map.writes();
              changes.forEach(writes::put);
              var _ = writes.done();
              return changes.size();
            })
        .join();
  }

  private Map<String, ComparisonEntry.Rule> published() {
    var rules = new HashMap<String, ComparisonEntry.Rule>();
    entries.forEach((key, entry) -> {
      if (entry instanceof ComparisonEntry.Rule rule) {
        rules.put(key, rule);
      }
    });
    return rules;
  }

  private Optional<ComparisonEntry.Round> lastRound() {
    return Optional.ofNullable(entries.get(ROUND))
        .filter(ComparisonEntry.Round.class::isInstance)
        .map(ComparisonEntry.Round.class::cast);
  }

  private Collection<ComparisonEntry.Rule> rules() {
    return published().values();
  }

  /// Why the comparison is incomplete, or alerts may be lost.
  public List<String> warnings() {
    return following
        .map(current -> warnings(current.config(), lastRound(), rules(), RulesQuery.CURRENT))
        .orElse(List.of());
  }

  private List<String> warnings(
      ShadowRules config,
      Optional<ComparisonEntry.Round> round,
      Collection<ComparisonEntry.Rule> rules,
      RulesQuery query) {
    var warnings = new ArrayList<>(round.map(ComparisonEntry.Round::warnings).orElse(List.of()));
    SetupCheck.unattended(rules, query).ifPresent(warnings::addFirst);
    round
        .map(last -> Duration.between(last.at(), loop.now()))
        .filter(age -> age.compareTo(config.interval().multipliedBy(3).plus(OUTDATED)) > 0)
        .ifPresent(age ->
            warnings.add(
                "The last comparison was "
                    + Cause.text(age)
                    + " ago. Check that all members have the same"
                    + " shadow_rules."));
    return warnings;
  }

  /// The comparison so far.
  public RulesReport report(RulesQuery query) {
    Following current = following.orElse(null);
    if (current == null) {
      return RulesReport.DISABLED;
    }
    Optional<ComparisonEntry.Round> round = lastRound();
    Collection<ComparisonEntry.Rule> rules = rules();
    return new RulesReport(
        true,
        round.map(ComparisonEntry.Round::at),
        warnings(current.config(), round, rules, query),
        round.map(ComparisonEntry.Round::notes).orElse(List.of()),
        RulesReport.groups(rules, query, loop.now()));
  }
}
