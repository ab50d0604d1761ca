package tocsin.server.ui.silences;

import com.google.common.collect.Lists;
import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;

/// Derives silences that match the selected alerts and no other current alert.
///
/// Each alert name gets its own silence, because the labels that unrelated alerts share would mute
/// unrelated future alerts too.
public final class SilencePlan {
  static final int MAX_SILENCES = 200;

  /// A label with more values is left out instead of being listed.
  private static final int MAX_ALTERNATIVES = 200;

  private SilencePlan() {}

  /// The matchers of each silence; empty if more than [#MAX_SILENCES] are needed.
  public static Optional<List<List<Matcher>>> cover(List<Labels> selected, List<Labels> all) {
    Set<Labels> wanted = new HashSet<>(selected);
    Map<String, List<Labels>> others = byName(all.stream().filter(each -> !wanted.contains(each)));
    var silences = new ArrayList<List<Matcher>>();
    byName(selected.stream())
        .forEach((name, alerts) -> split(alerts, others.getOrDefault(name, List.of()), silences));
    return silences.size() > MAX_SILENCES ? Optional.empty() : Optional.of(silences);
  }

  /// The matchers of silences for all alerts of some groups, present and future, that also match
  /// `filter`. Empty if more than [#MAX_SILENCES] are needed.
  static Optional<List<List<Matcher>>> coverGroups(List<Labels> groups, List<Matcher> filter) {
    Set<String> names = new TreeSet<>(groups.getFirst().toMap().keySet());
    // Alternatives for two labels would also match combinations that were not selected.
    List<List<Matcher>> silences =
        Lists.partition(groups.stream().sorted().toList(), names.size() == 1 ? MAX_ALTERNATIVES : 1)
            .stream()
            .map(part -> Stream.concat(filter.stream(), matchers(names, part).stream()).toList())
            .toList();
    return silences.size() > MAX_SILENCES ? Optional.empty() : Optional.of(silences);
  }

  private static Map<String, List<Labels>> byName(Stream<Labels> alerts) {
    return alerts.collect(
        Collectors.groupingBy(
            each -> each.get(Labels.ALERT_NAME), TreeMap::new, Collectors.toList()));
  }

  /// Halves the selection until its matchers are exact. Those of a single alert always are.
  private static void split(
      List<Labels> alerts, List<Labels> others, List<List<Matcher>> silences) {
    if (silences.size() > MAX_SILENCES) {
      return;
    }
    Set<String> names = labelNames(alerts);
    List<Matcher> matchers = matchers(names, alerts);
    List<Labels> unwanted = matching(matchers, others);
    if (names.addAll(labelNames(unwanted))) {
      // These alerts have additional labels, which `name=""` excludes.
      matchers = matchers(names, alerts);
    }
    if (matching(matchers, unwanted).isEmpty() || alerts.size() == 1) {
      silences.add(matchers);
      return;
    }
    List<Labels> sorted = alerts.stream().sorted().toList();
    split(sorted.subList(0, sorted.size() / 2), others, silences);
    split(sorted.subList(sorted.size() / 2, sorted.size()), others, silences);
  }

  private static Set<String> labelNames(List<Labels> alerts) {
    var names = new TreeSet<>(Set.of(Labels.ALERT_NAME));
    alerts.forEach(labels -> labels.forEachLabel((name, _) -> names.add(name)));
    return names;
  }

  private static List<Labels> matching(List<Matcher> matchers, List<Labels> alerts) {
    return alerts.stream().filter(labels -> Matcher.all(matchers, labels)).toList();
  }

  private static List<Matcher> matchers(Set<String> names, List<Labels> alerts) {
    var matchers = new ArrayList<Matcher>();
    for (String name : names) {
      List<String> values =
          alerts.stream()
              .map(labels -> labels.get(name))
              .distinct()
              .limit(MAX_ALTERNATIVES + 1)
              .sorted()
              .toList();
      if (values.size() == 1) {
        matchers.add(Matcher.equal(name, values.getFirst()));
      } else if (values.size() <= MAX_ALTERNATIVES) {
        matchers.add(
            Matcher.of(
                MatchType.MATCHES,
                name,
                values.stream().map(Pattern::quote).collect(Collectors.joining("|"))));
      }
    }
    return matchers;
  }
}
