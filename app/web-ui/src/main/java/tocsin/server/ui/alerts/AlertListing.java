package tocsin.server.ui.alerts;

import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.server.ui.alerts.Snapshot.NotificationGroup;
import tocsin.server.ui.page.Fields;

/// The alerts of one view, on all its pages.
public final class AlertListing {
  private final Snapshot snapshot;
  private final AlertQuery query;
  private final Search search;
  private final List<NotificationGroup> matching;
  private final String error;
  private final Predicate<ListedAlert> shown;

  /// `matching` has passed the search and the receiver filter, but not the filters that have
  /// counters.
  AlertListing(
      Snapshot snapshot,
      AlertQuery query,
      Search search,
      List<NotificationGroup> matching,
      String error) {
    this.snapshot = snapshot;
    this.query = query;
    this.search = search;
    this.matching = matching;
    this.error = error;
    this.shown = query.stateFilter().and(query.ackFilter());
  }

  public Snapshot snapshot() {
    return snapshot;
  }

  /// Why the view is invalid; empty if it is valid.
  String error() {
    return error;
  }

  /// Each listed alert once.
  public List<ListedAlert> alerts() {
    return alerts(shown);
  }

  List<ListedAlert> alerts(Predicate<ListedAlert> filter) {
    return ListedAlert.distinct(
        matching.stream().flatMap(group -> group.alerts().stream()).filter(filter));
  }

  /// The matchers that select exactly this view; empty if matchers alone cannot.
  public List<Matcher> equivalentMatchers() {
    return query.hasOtherFilters() || !search.phrases().isEmpty() ? List.of() : search.matchers();
  }

  boolean comparesWithPattern() {
    return search.matchers().stream()
        .filter(matcher -> matcher.type() == MatchType.EQUAL)
        .anyMatch(matcher -> matcher.value().contains("|") || matcher.value().contains("*"));
  }

  /// The labels of the selected groups, such as two hosts, if they stand for the selection: the
  /// user has chosen what to group by, each group has those labels, and only matchers narrow the
  /// view. Otherwise empty.
  public List<Labels> selectedGroups(Fields form) {
    Set<String> ids = Set.copyOf(form.all("selectedGroup"));
    List<Labels> labels =
        groups().stream().filter(each -> ids.contains(each.id())).map(AlertGroup::labels).toList();
    int groupedBy = query.list("group").size();
    boolean standForSelection =
        groupedBy > 0
            && !query.hasOtherFilters()
            && search.phrases().isEmpty()
            && labels.stream().allMatch(each -> each.size() == groupedBy)
            && inSelectedGroups(form).count() == selected(form).size();
    return standForSelection ? labels : List.of();
  }

  /// The alerts that a bulk form selects, directly or through their group.
  public List<ListedAlert> selected(Fields form) {
    return ListedAlert.distinct(
        Stream.concat(
            inSelectedGroups(form),
            form.all("selectedAlert").stream().flatMap(id -> snapshot.find(id).stream())));
  }

  Stream<ListedAlert> inSelectedGroups(Fields form) {
    Set<String> groups = Set.copyOf(form.all("selectedGroup"));
    return groups().stream()
        .filter(group -> groups.contains(group.id()))
        .flatMap(group -> group.alerts().stream());
  }

  /// Notification groups with equal labels become one group, so an alert that goes to two receivers
  /// is listed once.
  List<AlertGroup> groups() {
    List<String> groupBy = query.list("group");
    var groups = new HashMap<Labels, AlertGroup>();
    Labels[] lastGroup = new Labels[snapshot.alerts().size()];
    for (NotificationGroup source : matching) {
      for (ListedAlert alert : source.alerts()) {
        if (shown.test(alert)) {
          Labels key = groupBy.isEmpty() ? source.labels() : alert.labels().retain(groupBy);
          AlertGroup group = groups.computeIfAbsent(key, labels -> new AlertGroup(labels, alert));
          // The API sorts groups by their labels, so duplicates are adjacent.
          group.add(alert, source.receiver(), key.equals(lastGroup[alert.index()]));
          lastGroup[alert.index()] = key;
        }
      }
    }
    return List.copyOf(groups.values());
  }
}
