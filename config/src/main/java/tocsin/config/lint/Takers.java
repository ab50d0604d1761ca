package tocsin.config.lint;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The selections of sibling routes, indexed by the listed values of one label each, so that a
/// route is not compared with every sibling.
final class Takers {
  private final List<Selection> all = new ArrayList<>();
  private final BitSet unlisted = new BitSet();
  private final Map<String, BitSet> byLabel = new HashMap<>();
  private final Map<List<String>, BitSet> byValue = new HashMap<>();

  void add(Selection taker) {
    int position = all.size();
    all.add(taker);
    taker.values().keySet().stream()
        .findFirst()
        .ifPresentOrElse(
            label -> {
              byLabel.computeIfAbsent(label, _ -> new BitSet()).set(position);
              for (String value : taker.values().getOrDefault(label, Set.of())) {
                byValue.computeIfAbsent(List.of(label, value), _ -> new BitSet()).set(position);
              }
            },
            () -> unlisted.set(position));
  }

  List<Selection> all() {
    return all;
  }

  /// The positions of those that may take one of the alerts.
  BitSet candidates(Selection alerts) {
    var found = (BitSet) unlisted.clone();
    byLabel.forEach((label, listing) -> {
      Set<String> possible = alerts.values().get(label);
      if (possible == null) {
        found.or(listing);
      } else {
        possible.forEach(value -> found.or(byValue.getOrDefault(List.of(label, value), unlisted)));
      }
    });
    return found;
  }
}
