package tocsin.server.ui.alerts;

import com.google.common.collect.Ordering;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Phrases;

/// A group as one line of the alert list.
///
/// @param level the severity label of its most urgent alert, or the state if that is suppressed
/// @param responders who has acknowledged its alerts
/// @param expanded empty while it is collapsed
record GroupRow(
    String id,
    String heading,
    int count,
    String tone,
    String level,
    List<AlertRow.Chip> groupChips,
    String excerpt,
    String responders,
    boolean awaitsAck,
    String receivers,
    Ago since,
    String toggleHref,
    Optional<Expanded> expanded) {
  private static final int MAX_ROWS = 20;
  private static final int MAX_EXCERPT = 200;

  /// The alerts of a group. Labels that they share are shown once.
  record Expanded(
      List<AlertRow.Chip> sharedChips,
      List<AlertRow> rows,
      boolean truncated,
      String allHref,
      String timelineHref,
      String first,
      String note) {}

  static GroupRow of(AlertGroup group, Snapshot snapshot, AlertQuery query, List<String> open) {
    ListedAlert first = group.mostUrgent();
    boolean suppressed = first.state().isSuppressed();
    List<String> names = namesOf(group);
    // One alert's summary would misdescribe the other kinds.
    String summary =
        names.size() == 1 ? AlertRow.summaryOf(first.alert()) : String.join(", ", names);
    var toggled = new ArrayList<>(open);
    boolean isOpen = toggled.remove(group.id());
    if (!isOpen) {
      toggled.add(group.id());
    }
    return new GroupRow(
        group.id(),
        headingOf(group, names, query),
        group.alerts().size(),
        suppressed ? first.state().word() : first.severity().style(),
        suppressed
            ? first.state().word()
            : first.labels().find("severity").orElse(first.state().word()),
        AlertRow.chips(group.labels().without(Set.of(Labels.ALERT_NAME)), query),
        summary.substring(0, Math.min(MAX_EXCERPT, summary.length())),
        respondersOf(group.alerts()),
        group.alerts().stream().anyMatch(ListedAlert::awaitsAck),
        Phrases.list(group.receivers()),
        Ago.of(
            group.alerts().stream()
                .map(ListedAlert::startsAt)
                .min(Comparator.naturalOrder())
                .orElseThrow(),
            snapshot.at()),
        query.with("open", toggled.isEmpty() ? "none" : String.join(",", toggled)).href(),
        isOpen ? Optional.of(expand(group, snapshot, query)) : Optional.empty());
  }

  private static String headingOf(AlertGroup group, List<String> names, AlertQuery query) {
    List<String> groupBy = query.list("group");
    if (!groupBy.isEmpty()) {
      return groupBy.stream()
          .map(name -> group.labels().find(name).orElse("(no " + name + ")"))
          .collect(Collectors.joining(" / "));
    }
    if (names.size() == 1) {
      return names.getFirst();
    }
    String where = String.join(" / ", group.labels().toMap().values());
    return names.size() + (where.isEmpty() ? " kinds of alert" : " kinds in " + where);
  }

  /// The names of its alerts, the most urgent first.
  private static List<String> namesOf(AlertGroup group) {
    if (group.labels().has(Labels.ALERT_NAME)) {
      return List.of(group.labels().get(Labels.ALERT_NAME));
    }
    var worst = new HashMap<String, ListedAlert>();
    for (ListedAlert each : group.alerts()) {
      worst.merge(AlertRow.nameOf(each), each, BinaryOperator.minBy(ListedAlert.URGENT_FIRST));
    }
    return worst.values().stream().sorted(ListedAlert.URGENT_FIRST).map(AlertRow::nameOf).toList();
  }

  private static String respondersOf(List<ListedAlert> alerts) {
    List<String> names =
        alerts.stream()
            .filter(each -> each.ack().isPresent())
            .map(each -> each.ack().orElseThrow().by())
            .toList();
    boolean partly = !names.isEmpty() && names.size() < alerts.size();
    return (partly ? names.size() + "/" + alerts.size() + " " : "")
        + Phrases.list(new TreeSet<>(names));
  }

  private static Expanded expand(AlertGroup group, Snapshot snapshot, AlertQuery query) {
    Labels shared =
        group.alerts().size() == 1 ? group.labels() : ListedAlert.commonLabels(group.alerts());
    Set<String> sharedNames = shared.toMap().keySet();
    AlertQuery all = query.select("view", "table");
    for (String name :
        Stream.concat(group.labels().toMap().keySet().stream(), query.list("group").stream())
            .toList()) {
      all = all.withTerm(Matcher.equal(name, group.labels().get(name)));
    }
    return new Expanded(
        AlertRow.chips(shared.filter(name -> !group.labels().has(name)), query),
        Ordering.from(ListedAlert.URGENT_FIRST).leastOf(group.alerts(), MAX_ROWS).stream()
            .map(each -> AlertRow.of(each, snapshot, query, sharedNames))
            .toList(),
        group.alerts().size() > MAX_ROWS,
        all.href(),
        Link.to("timeline").with("filter", AlertQuery.text(group.labels())).toString(),
        group.mostUrgent().alert().fingerprint().toString(),
        snapshot.latestNote(group.alerts()));
  }
}
