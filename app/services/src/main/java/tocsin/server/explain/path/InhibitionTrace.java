package tocsin.server.explain.path;

import static java.util.stream.Collectors.joining;
import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.alerts.Tracked;
import tocsin.history.detail.Detail;
import tocsin.inhibit.Cycle;
import tocsin.inhibit.InhibitRule;
import tocsin.inhibit.Inhibitor;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.pipeline.DeliveryStatus;
import tocsin.reason.Description;
import tocsin.server.explain.path.PathLine.Weight;

/// Says which rule inhibits an alert, and which rule and source nearly did.
record InhibitionTrace(RunningConfig config, TracedAlert alert, List<Episode> others) {
  /// For each rule, among the sources with the fewest differing labels.
  private static final int MAX_COMPARED = 200;

  Stream<PathLine> applied() {
    Labels target = alert.labels();
    return labelsOf(alert.inhibitedBy())
        .flatMap(source ->
            config.inhibitRules().stream()
                .filter(rule -> rule.inhibits(source, target))
                .map(rule -> applied(rule, source)))
        .limit(1);
  }

  private Stream<Labels> labelsOf(List<Fingerprint> ids) {
    return others.stream().map(Episode::labels).filter(each -> ids.contains(each.fingerprint()));
  }

  private PathLine applied(InhibitRule rule, Labels source) {
    String equal = whatIsEqual(rule, alert.labels());
    boolean isWide = rule.equal().stream().noneMatch(alert.labels()::has);
    return Stage.MUTING
        .decided(
            "%s applies, with the source %s: %s"
                .formatted(name(rule), ShortForms.alert(source), equal))
        .weighing(isWide ? Weight.POSSIBLE : Weight.ORDINARY, equal);
  }

  private static String whatIsEqual(InhibitRule rule, Labels target) {
    if (rule.equal().isEmpty()) {
      return "the inhibition has no equal, so any source inhibits every target";
    }
    return rule.equal().stream()
        .map(label ->
            ShortForms.label(target, label) + (target.has(label) ? "" : ", which counts as equal"))
        .collect(joining(" and ", "both have ", ""));
  }

  /// Says why an alert is not inhibited although a rule applies to it, if it is in a cycle.
  Stream<PathLine> chosen() {
    Labels own = alert.labels();
    Instant at = alert.decidedAt();
    if (!alert.inhibitedBy().isEmpty()
        || config.inhibitRules().stream().noneMatch(rule -> rule.isSource(own))) {
      return Stream.empty();
    }
    var inhibitor = new Inhibitor(config.inhibitRules());
    Stream.concat(
            Stream.of(own), others.stream().filter(each -> each.firesAt(at)).map(Episode::labels))
        .filter(inhibitor::isSource)
        .map(each -> new Alert(each, Labels.EMPTY, at, at.plusSeconds(1), at, "", false))
        .forEach(each -> inhibitor.observe(new Tracked(each), at));
    return inhibitor.cycle(own, at).stream().map(this::chosen);
  }

  private PathLine chosen(Cycle cycle) {
    List<Labels> rivals =
        cycle.members().stream()
            .map(Alert::labels)
            .filter(each -> !each.equals(alert.labels()))
            .sorted()
            .toList();
    return Stage.MUTING.decided(
        "The alert and %s%s inhibit each other. One alert of such a cycle is sent: the most severe, then the oldest, for as long as it fires"
            .formatted(
                ShortForms.alert(rivals.getFirst()),
                rivals.size() > 1 ? " and " + (rivals.size() - 1) + " more" : ""));
  }

  /// @param ended the mutings to leave out
  Stream<NearMiss> nearMisses(List<Description> ended) {
    Instant at = alert.decidedAt();
    List<Labels> sources =
        ended.stream()
            .flatMap(each ->
                each instanceof Detail.Inhibited(var ids, _) ? labelsOf(ids) : Stream.empty())
            .toList();
    return config.inhibitRules().stream()
        .filter(rule -> sources.stream().noneMatch(source -> rule.inhibits(source, alert.labels())))
        .flatMap(rule -> nearMiss(rule, at).stream());
  }

  private Optional<NearMiss> nearMiss(InhibitRule rule, Instant at) {
    Labels target = alert.labels();
    if (rule.isSource(target) && !rule.isTarget(target)) {
      return Optional.empty();
    }
    List<Unmet> own =
        Unmet.failing(rule.target(), target).stream().map(each -> Unmet.of(each, alert)).toList();
    // A rule for other alerts is near only if something ties this alert to its source.
    boolean isForOthers =
        !own.stream().allMatch(Unmet::isSlight)
            && rule.equal().stream().noneMatch(target::has)
            && Unmet.failing(rule.target(), target).stream().anyMatch(Unmet::namesOneAlert);
    if (own.size() > 1 || isForOthers) {
      return Optional.empty();
    }
    List<NearMiss> pairs =
        nearestSources(rule)
            .map(source -> pair(rule, source, own, at))
            .flatMap(Optional::stream)
            .toList();
    if (pairs.stream().anyMatch(each -> each.unmet().isEmpty())) {
      return Optional.empty();
    }
    return pairs.stream()
        .filter(NearMiss::isNear)
        .min(NearMiss.ORDER)
        .or(() -> own.isEmpty() ? Optional.of(withoutSource(rule)) : Optional.empty());
  }

  private NearMiss withoutSource(InhibitRule rule) {
    String same = rule.equal().isEmpty() ? "" : " with the same " + String.join(", ", rule.equal());
    return new NearMiss(
        name(rule),
        List.of(new Unmet("no source" + same + " was firing", false)),
        Unmet.singleOut(rule.target(), alert.labels()) ? 1 : 0);
  }

  private Stream<Episode> nearestSources(InhibitRule rule) {
    var byDistance = new TreeMap<Integer, List<Episode>>();
    for (Episode other : others) {
      int failed = 0;
      for (Matcher each : rule.source()) {
        failed += each.matches(other.labels()) ? 0 : 2;
      }
      for (String label : rule.equal()) {
        failed += other.labels().get(label).equals(alert.labels().get(label)) ? 0 : 1;
      }
      List<Episode> equallyFar = byDistance.computeIfAbsent(failed, _ -> new ArrayList<>());
      if (equallyFar.size() < MAX_COMPARED) {
        equallyFar.add(other);
      }
    }
    return byDistance.headMap(NearMiss.MAX_UNMET, true).values().stream().flatMap(List::stream);
  }

  /// An alert that this one inhibits, which surprises whoever has swapped the sides of a rule.
  Optional<PathLine> asSource() {
    return config.inhibitRules().stream()
        .filter(rule -> rule.isSource(alert.labels()) && !rule.isTarget(alert.labels()))
        .flatMap(rule -> asSource(rule, alert.decidedAt()).stream())
        .findFirst();
  }

  private Optional<PathLine> asSource(InhibitRule rule, Instant at) {
    List<String> common = rule.common(alert.labels());
    return others.stream()
        .filter(each ->
            each.firesAt(at)
                && rule.isTarget(each.labels())
                && rule.common(each.labels()).equals(common)
                && rule.reaches(alert.labels(), each.labels()))
        .findFirst()
        .map(other ->
            Stage.MUTING
                .decided(
                    name(rule)
                        + " has the alert as its source and not its target,"
                        + " so it inhibits "
                        + ShortForms.alert(other.labels()))
                .weighing(
                    Weight.ORDINARY,
                    "as the source of an inhibition, it inhibits "
                        + DeliveryStatus.name(other.labels())));
  }

  /// Empty if the other alert has nothing to do with the rule.
  private Optional<NearMiss> pair(InhibitRule rule, Episode other, List<Unmet> own, Instant at) {
    Labels source = other.labels();
    Labels target = alert.labels();
    String name = "the source " + DeliveryStatus.name(source);
    List<Matcher> failing = Unmet.failing(rule.source(), source);
    var unmet = new ArrayList<Unmet>();
    failing.forEach(each -> unmet.add(Unmet.of(each, source, name)));
    int held = config.distinctive(rule.source()) - config.distinctive(failing);
    if (held == 0 && !unmet.stream().allMatch(Unmet::isSlight)) {
      return Optional.empty();
    }
    unmet.addAll(own);
    for (String label :
        ShortForms.differing(source.retain(rule.equal()), target.retain(rule.equal()))) {
      unmet.add(
          new Unmet(
              "%s must be equal, and %s has %s while the alert has %s"
                  .formatted(
                      label,
                      name,
                      ShortForms.label(source, label),
                      ShortForms.label(target, label)),
              source.has(label) != target.has(label)
                  || SimilarNames.areAlike(source.get(label), target.get(label))));
    }
    if (unmet.isEmpty() && !rule.inhibits(source, target)) {
      unmet.add(
          rule.reaches(source, target)
              ? new Unmet(
                  "the alert and "
                      + name
                      + " each match both sides, and such alerts do not"
                      + " inhibit each other",
                  true)
              : new Unmet(
                  name + " belongs to a team, and inhibits only that team's" + " alerts", false));
    }
    if (!other.firesAt(at)) {
      unmet.add(new Unmet(name + " " + timing(other, at), true));
    }
    boolean isTied =
        rule.equal().stream()
            .anyMatch(label -> target.has(label) && target.get(label).equals(source.get(label)));
    boolean isSameHost =
        target.has("instance") && target.get("instance").equals(source.get("instance"));
    boolean isNamed = Unmet.singleOut(rule.target(), target);
    // Any other pair only shows that the rule has a source somewhere.
    return Optional.of(
        new NearMiss(
            name(rule), unmet, isTied || isSameHost || isNamed ? held : 0, isNamed || isSameHost));
  }

  private static String timing(Episode source, Instant at) {
    if (source.isPending()) {
      return "is only pending, since " + time(source.start());
    }
    return source.start().isAfter(at)
        ? "arrived at %s, too late for the decision at %s".formatted(time(source.start()), time(at))
        : "had ended at " + time(source.end().orElse(at));
  }

  private static String name(InhibitRule rule) {
    return "The inhibition " + (rule.name().isEmpty() ? "" : rule.name() + " ") + sides(rule);
  }

  static String sides(InhibitRule rule) {
    return "of " + ShortForms.matchers(rule.target()) + " by " + ShortForms.matchers(rule.source());
  }
}
