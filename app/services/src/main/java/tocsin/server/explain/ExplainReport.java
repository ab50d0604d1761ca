package tocsin.server.explain;

import static tocsin.pipeline.DeliveryStatus.asClause;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.reason.Reason;
import tocsin.server.explain.path.PathLine;
import tocsin.server.explain.path.PathLine.Weight;
import tocsin.server.explain.path.ShortForms;
import tocsin.server.explain.path.Stage;

/// The answer to "why was I (not) paged?".
///
/// @param dropped the number of matching alerts that rules raise and relabelling drops
/// @param unlisted a rejection of further matching alerts, which were too many to record
/// @param heartbeat the state of a matching heartbeat, if no alert or rule matches
/// @param more whether further rules or alerts match
/// @param notes facts that may matter, such as a failed reload
/// @param warnings the reasons that the answer may be incomplete
/// @param suggestions similar alert names, if nothing matches
/// @param ofReceiver the verdict, if the question was about a receiver
public record ExplainReport(
    Instant at,
    List<RuleReport> rules,
    List<AlertReport> alerts,
    int dropped,
    Optional<Cause> unlisted,
    Optional<Cause> heartbeat,
    boolean more,
    List<Cause> notes,
    List<String> warnings,
    List<String> suggestions,
    Optional<Cause> ofReceiver) {
  /// How long an alert that has ended is part of its rule's verdict.
  private static final Duration RECENT_ALERT = Duration.ofHours(1);

  /// A verdict, with what it has said already.
  ///
  /// @param alert the one whose outcome it begins with
  /// @param said the findings that it gives
  private record Verdict(Cause cause, Optional<AlertReport> alert, List<PathLine> said) {
    Verdict(Reason reason, String text) {
      this(new Cause(reason, text), Optional.empty(), List.of());
    }

    /// One that gives the outcome of an alert with its causes.
    static Verdict on(AlertReport alert, Reason reason, String text) {
      return new Verdict(new Cause(reason, text), Optional.of(alert), alert.causes());
    }

    /// One that gives the outcome of an alert, and goes on with a clause of its own.
    static Verdict after(AlertReport alert, String clause) {
      return new Verdict(alert.cause().and(clause), Optional.of(alert), List.of());
    }

    Verdict and(String clause) {
      return new Verdict(cause.and(clause), alert, said);
    }
  }

  /// The answer to a question about alerts.
  public ExplainReport(
      Instant at,
      List<RuleReport> rules,
      List<AlertReport> alerts,
      int dropped,
      Optional<Cause> unlisted,
      Optional<Cause> heartbeat,
      boolean more,
      List<Cause> notes,
      List<String> warnings,
      List<String> suggestions) {
    this(
        at,
        rules,
        alerts,
        dropped,
        unlisted,
        heartbeat,
        more,
        notes,
        warnings,
        suggestions,
        Optional.empty());
  }

  public boolean isEmpty() {
    return rules.isEmpty() && alerts.isEmpty() && unlisted.isEmpty() && heartbeat.isEmpty();
  }

  /// One sentence about the active alerts if there are any, else about the rule, else about the
  /// alerts that have ended.
  public String verdict() {
    return cause().text();
  }

  /// Whether the verdict gives the outcome of an alert that has the same answer as these.
  public boolean tells(List<AlertReport> story) {
    return ofReceiver.isEmpty() && outcome().alert().filter(story::contains).isPresent();
  }

  /// The verdict on one of its alerts, which includes what its rule adds if it is the only one.
  public String verdictOf(AlertReport alert) {
    return dropped == 0 && inVerdict().equals(List.of(alert)) ? verdict() : alert.verdict();
  }

  /// The alerts, where those with the same answer are together. The active come first, and among
  /// them those that were not sent.
  public List<List<AlertReport>> stories() {
    return List.copyOf(
        alerts.stream()
            .sorted(
                Comparator.comparing((AlertReport each) -> !each.isActive(at))
                    .thenComparing(each -> each.reason() == Reason.SENT)
                    .thenComparing(AlertReport::weight))
            .collect(
                Collectors.groupingBy(AlertReport::story, LinkedHashMap::new, Collectors.toList()))
            .values());
  }

  /// The reason that the verdict gives first.
  public Reason reason() {
    return cause().reason();
  }

  /// How many of the alerts in the verdict have each reason, most frequent first.
  public List<Map.Entry<Reason, Long>> outcomes() {
    return count(counted());
  }

  private List<AlertReport> inVerdict() {
    List<AlertReport> active = alerts.stream().filter(alert -> alert.isActive(at)).toList();
    return active.isEmpty() && rules.isEmpty() ? alerts : active;
  }

  private List<Cause> counted() {
    return Stream.concat(
            inVerdict().stream().map(AlertReport::cause),
            Collections.nCopies(dropped, RuleDiagnosis.dropped()).stream())
        .toList();
  }

  /// A count of alerts, or the state of their rule, must not hide the sequence that they form.
  private Cause cause() {
    if (ofReceiver.isPresent()) {
      return ofReceiver.get();
    }
    Verdict outcome = outcome();
    return sequence()
        .filter(clause -> outcome.said().stream().map(PathLine::clause).noneMatch(clause::equals))
        .map(outcome::and)
        .orElse(outcome)
        .cause();
  }

  private Optional<String> sequence() {
    return alerts.stream()
        .filter(alert -> alert.changedWithin(RECENT_ALERT, at))
        .flatMap(alert -> alert.sequence().stream())
        .findFirst();
  }

  /// A copy that answers a question about a receiver.
  ExplainReport answering(Cause answer) {
    return new ExplainReport(
        at,
        rules,
        alerts,
        dropped,
        unlisted,
        heartbeat,
        more,
        notes,
        warnings,
        suggestions,
        Optional.of(answer));
  }

  /// A copy whose verdict is on the alerts of one name.
  ExplainReport about(String alertName) {
    List<AlertReport> named =
        alerts.stream()
            .filter(alert -> alert.labels().get(Labels.ALERT_NAME).equals(alertName))
            .toList();
    return new ExplainReport(
        at, rules, named, dropped, unlisted, heartbeat, more, notes, warnings, suggestions);
  }

  private Verdict outcome() {
    List<Cause> counted = counted();
    if (counted.size() > dropped) {
      return summarize(counted);
    }
    Optional<RuleReport> rule =
        rules.stream()
            .min(Comparator.comparing(RuleReport::isFormer).thenComparing(RuleReport::state));
    if (unlisted.isPresent() && rule.filter(found -> found.reason() != Reason.FIRING).isEmpty()) {
      return new Verdict(
          unlisted.get().reason(), "Probably rejected: " + asClause(unlisted.get().text()));
    }
    return rule.map(found -> withLead(ofRule(found), found))
        .or(() -> heartbeat.map(state -> new Verdict(state.reason(), state.text())))
        .orElseGet(() ->
            new Verdict(
                Reason.UNKNOWN,
                "No matching alert or rule found"
                    + (suggestions.isEmpty()
                        ? ""
                        : ". Did you mean " + String.join(" or ", suggestions) + "?")));
  }

  /// A rule that waits for a reload has that difference as its verdict.
  private static Verdict withLead(Verdict verdict, RuleReport rule) {
    return rule.path().stream()
        .filter(each -> each.leads() && !verdict.said().contains(each))
        .filter(
            each -> rule.reason() != Reason.NOT_RELOADED || each.kind() != PathLine.Kind.DIFFERENCE)
        .findFirst()
        .map(lead -> verdict.and(asClause(lead.text())))
        .orElse(verdict);
  }

  private Verdict ofRule(RuleReport rule) {
    var own = new Verdict(rule.reason(), rule.verdict());
    if (rule.reason() == Reason.FIRING) {
      return new Verdict(
          rule.reason(), rule.verdict() + ", but no matching alert reached Tocsin's own routing");
    }
    return alerts.stream()
        .findFirst()
        .filter(last -> last.changedWithin(RECENT_ALERT, at))
        .flatMap(last ->
            last.reason() == Reason.SENT
                ? Optional.of(afterSent(own, last))
                : (rule.reason() == Reason.CONDITION_FALSE
                    ? Optional.of(Verdict.after(last, "now " + asClause(rule.verdict())))
                    : Optional.empty()))
        .orElse(own);
  }

  /// That the condition is false again says less than what became of the notifications.
  private static Verdict afterSent(Verdict rule, AlertReport last) {
    return rule.cause().reason() == Reason.CONDITION_FALSE
            && last.weight().compareTo(Weight.DECISIVE) <= 0
        ? Verdict.on(last, Reason.CONDITION_FALSE, last.verdict())
        : rule.and("its last alert was " + asClause(last.outcome()));
  }

  private Verdict summarize(List<Cause> causes) {
    if (causes.size() == 1) {
      AlertReport only = inVerdict().getFirst();
      return rules.stream()
          .flatMap(rule -> rule.path().stream())
          .filter(PathLine::leads)
          .findFirst()
          .map(found -> Verdict.after(only, asClause(found.text())))
          .orElseGet(() -> Verdict.on(only, only.reason(), only.verdict()));
    }
    List<Map.Entry<Reason, Long>> counts = count(causes);
    String all = causes.size() + (more ? " listed alerts" : " alerts");
    if (counts.size() == 1) {
      AlertReport first =
          inVerdict().stream().min(Comparator.comparing(AlertReport::weight)).orElseThrow();
      boolean isOneStory = inVerdict().stream().map(AlertReport::story).distinct().count() == 1;
      return Verdict.on(
          first,
          first.reason(),
          isOneStory
              ? "%s (all %s)%s".formatted(first.outcome(), all, first.clauses())
              : "All %s %s; %s: %s"
                  .formatted(
                      all,
                      first.reason().summary(),
                      distinguished(first),
                      asClause(first.verdict())));
    }
    List<String> parts =
        counts.stream().map(each -> each.getValue() + " " + each.getKey().summary()).toList();
    Cause example =
        causes.stream().filter(each -> each.reason() != Reason.SENT).findFirst().orElseThrow();
    String tally =
        "%s: %s and %s"
            .formatted(all, String.join(", ", parts.subList(0, parts.size() - 1)), parts.getLast());
    // The sequence says more than the timer that the newest alert waited for.
    boolean isExplained = sequence().isPresent() && Verdicts.stage(example.reason()) == Stage.GROUP;
    return new Verdict(
        example.reason(), isExplained ? tally : tally + " (" + asClause(example.text()) + ")");
  }

  /// An alert's labels without those that all have in common.
  private String distinguished(AlertReport alert) {
    List<String> names =
        inVerdict().stream()
            .flatMap(other -> ShortForms.differing(alert.labels(), other.labels()).stream())
            .distinct()
            .sorted()
            .toList();
    return ShortForms.alert(alert.labels().retain(names).with(Labels.ALERT_NAME, alert.name()));
  }

  private static List<Map.Entry<Reason, Long>> count(List<Cause> causes) {
    return causes.stream()
        .collect(Collectors.groupingBy(Cause::reason, Collectors.counting()))
        .entrySet()
        .stream()
        .sorted(
            Map.Entry.<Reason, Long>comparingByValue().reversed().thenComparing(Map.Entry::getKey))
        .toList();
  }
}
