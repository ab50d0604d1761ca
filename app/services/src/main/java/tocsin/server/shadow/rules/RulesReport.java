package tocsin.server.shadow.rules;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tocsin.server.shadow.rules.ComparisonResult.Result;

/// How Tocsin's rules compare with those of the followed servers.
///
/// @param comparedAt empty before the first round
public record RulesReport(
    boolean enabled,
    Optional<Instant> comparedAt,
    List<String> warnings,
    List<String> notes,
    List<Group> groups) {
  /// The report without a `shadow_rules` section.
  public static final RulesReport DISABLED =
      new RulesReport(false, Optional.empty(), List.of(), List.of(), List.of());

  /// The conclusion about a rule or group, from the best to the worst.
  public enum Verdict {
    MATCHES,
    UNDECIDED,
    DIFFERS;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// A rule group.
  public record Group(String file, String name, ComparisonEntry.Mode mode, List<Rule> rules) {
    public Verdict verdict() {
      return worst(rules.stream().map(Rule::verdict));
    }
  }

  /// A rule.
  ///
  /// @param since when its comparison began
  /// @param counts has every result, and includes the findings that are not listed
  public record Rule(
      String name,
      boolean alerting,
      Instant since,
      Map<Result, Integer> counts,
      List<ComparisonResult> findings) {
    public int count(Result result) {
      return counts.getOrDefault(result, 0);
    }

    public String type() {
      return alerting ? "alerting" : "recording";
    }

    public Verdict verdict() {
      if (Stream.of(Result.values())
          .anyMatch(result -> result.isDifference() && count(result) > 0)) {
        return Verdict.DIFFERS;
      }
      return count(Result.UNDECIDED) > 0 ? Verdict.UNDECIDED : Verdict.MATCHES;
    }
  }

  /// The listed findings that have one reason.
  ///
  /// @param rules the number of their rules, of which the copies for several sources are one
  /// @param rule the rule of the first finding
  /// @param detail the text of the first finding
  public record CauseCount(String reason, int rules, int findings, String rule, String detail) {}

  /// Each reason once, with those that affect the most rules first.
  public List<CauseCount> causes() {
    record Found(String group, String rule, Cause cause) {}
    var byReason = new EnumMap<Cause.Reason, List<Found>>(Cause.Reason.class);
    for (Group group : groups) {
      for (Rule rule : group.rules()) {
        rule.findings().stream()
            .filter(each ->
                each.result() != Result.MATCHING && each.cause().reason() != Cause.Reason.NONE)
            .forEach(each ->
                byReason
                    .computeIfAbsent(each.cause().reason(), _ -> new ArrayList<>())
                    .add(new Found(group.name(), rule.name(), each.cause())));
      }
    }
    return byReason.values().stream()
        .map(all ->
            new CauseCount(
                all.getFirst().cause().reason().label(),
                (int)
                    all.stream().map(each -> List.of(each.group(), each.rule())).distinct().count(),
                all.size(),
                all.getFirst().rule(),
                all.getFirst().cause().detail()))
        .sorted(Comparator.comparingInt(CauseCount::rules).reversed())
        .toList();
  }

  /// The worst verdict of any group. Without a complete comparison it is at best undecided.
  public Verdict verdict() {
    Verdict best = groups.isEmpty() || !warnings.isEmpty() ? Verdict.UNDECIDED : Verdict.MATCHES;
    return worst(Stream.concat(Stream.of(best), groups.stream().map(Group::verdict)));
  }

  public int count(Result result) {
    return groups.stream()
        .flatMap(group -> group.rules().stream())
        .mapToInt(rule -> rule.count(result))
        .sum();
  }

  private static Verdict worst(Stream<Verdict> verdicts) {
    return verdicts.max(Comparator.naturalOrder()).orElse(Verdict.MATCHES);
  }

  /// The rules of a group may come from both sides, whose files are in different directories.
  static List<Group> groups(
      Collection<ComparisonEntry.Rule> entries, RulesQuery query, Instant now) {
    var byGroup = new TreeMap<String, List<ComparisonEntry.Rule>>();
    entries.stream()
        .filter(entry -> query.selects(entry.name()))
        .sorted(Comparator.comparingInt(ComparisonEntry.Rule::position))
        .forEach(entry ->
            byGroup.computeIfAbsent(entry.name().groupKey(), _ -> new ArrayList<>()).add(entry));
    return byGroup.values().stream().map(rules -> group(rules, now.minus(query.since()))).toList();
  }

  private static Group group(List<ComparisonEntry.Rule> rules, Instant from) {
    ComparisonEntry.Name first = rules.getFirst().name();
    ComparisonEntry.Mode mode =
        rules.stream()
            .map(ComparisonEntry.Rule::mode)
            .filter(each -> each != ComparisonEntry.Mode.ABSENT)
            .min(Comparator.naturalOrder())
            .orElse(ComparisonEntry.Mode.ABSENT);
    return new Group(
        first.file(), first.group(), mode, rules.stream().map(rule -> rule(rule, from)).toList());
  }

  private static Rule rule(ComparisonEntry.Rule entry, Instant from) {
    List<ComparisonResult> findings =
        entry.findings().stream()
            .filter(finding -> finding.until().map(from::isBefore).orElse(true))
            .sorted(
                Comparator.comparing(
                    (ComparisonResult finding) -> !finding.result().isDifference()))
            .toList();
    var counts = new EnumMap<Result, Integer>(Result.class);
    Stream.of(Result.values())
        .forEach(result -> counts.put(result, entry.unlisted().getOrDefault(result, 0)));
    findings.forEach(finding -> counts.merge(finding.result(), 1, Integer::sum));
    return new Rule(entry.name().rule(), entry.name().alerting(), entry.since(), counts, findings);
  }
}
