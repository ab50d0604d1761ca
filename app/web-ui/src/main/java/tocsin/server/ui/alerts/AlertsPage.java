package tocsin.server.ui.alerts;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.alert.EventLabels;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.alerts.Snapshot.NotificationGroup;
import tocsin.server.ui.page.Choice;
import tocsin.server.ui.page.Counter;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Paging;
import tocsin.server.ui.page.Paging.Cut;
import tocsin.server.ui.page.Phrases;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// `/` and `/alerts`: the alert list.
@Path("/")
@Scoped(Scoping.CONFINED)
public final class AlertsPage {
  private static final int GROUPS_PER_PAGE = 50;
  private static final int ALERTS_PER_PAGE = 100;

  private final AlertFinder finder;
  private final Rendering render;

  public AlertsPage(AlertFinder finder, Rendering render) {
    this.finder = finder;
    this.render = render;
  }

  /// @param events counts the alerts of event senders, if the list has any
  /// @param meantAsPattern whether a matcher looks like a regular expression, but has `=`
  record Model(
      String problem,
      long seen,
      boolean meantAsPattern,
      String summary,
      boolean nothing,
      boolean noneMatch,
      Optional<String> events,
      Controls controls,
      List<Counter> counters,
      List<Counter> ackCounters,
      List<LabelCounts.Facet> facets,
      Items items) {}

  /// The current view state, and links that change it.
  record Controls(
      String filter,
      String state,
      String ack,
      boolean asTable,
      boolean filtered,
      String hiddenStates,
      List<Choice> receivers,
      List<Choice> groupings,
      String view,
      String groupsHref,
      String tableHref) {}

  /// One page of groups or of alerts.
  record Items(
      List<GroupRow> groups,
      List<AlertRow> rows,
      Paging paging,
      String what,
      boolean anyOpen,
      String toggleAllHref) {}

  @GET
  public Response root(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    return page(uri, headers);
  }

  @GET
  @Path("alerts")
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    AlertQuery query = AlertQuery.of(Fields.of(uri));
    return render.answer(
        new Page("alerts", "Alerts", "Alerts", 5, model(finder.find(query), query)), uri, headers);
  }

  private static Model model(AlertListing listing, AlertQuery query) {
    List<ListedAlert> alerts = listing.alerts();
    Snapshot snapshot = listing.snapshot();
    var counts = new LabelCounts(alerts);
    Controls controls = controls(query, snapshot, counts);
    long firing = alerts.stream().filter(each -> each.state() == DisplayState.FIRING).count();
    int events = (int) alerts.stream().filter(each -> EventLabels.isEvent(each.labels())).count();
    return new Model(
        listing.error(),
        ListedAlert.newestAck(alerts),
        listing.comparesWithPattern(),
        firing + " firing of " + Phrases.count(alerts.size(), "alert"),
        snapshot.alerts().isEmpty(),
        alerts.isEmpty(),
        events == 0 ? Optional.empty() : Optional.of(Phrases.count(events, "event")),
        controls,
        stateCounters(query.hasOtherFilters() ? listing.alerts(query.ackFilter()) : alerts, query),
        ackCounters(query.hasOtherFilters() ? listing.alerts(query.stateFilter()) : alerts, query),
        counts.facets(query),
        controls.asTable() ? table(alerts, snapshot, query) : groups(listing, query));
  }

  private static Controls controls(AlertQuery query, Snapshot snapshot, LabelCounts counts) {
    return new Controls(
        query.parameter("filter"),
        query.parameter("state"),
        query.parameter("ack"),
        query.parameter("view").equals("table"),
        query.hasOtherFilters() || !query.parameter("filter").isEmpty(),
        String.join(", ", query.hiddenStates()),
        Choice.of(
            snapshot.groups().stream()
                .map(NotificationGroup::receiver)
                .distinct()
                .sorted()
                .toList(),
            query.parameter("receiver")),
        Choice.of(counts.names(), query.parameter("group")),
        query.href(),
        query.select("view", "").href(),
        query.select("view", "table").href());
  }

  private static Items table(List<ListedAlert> alerts, Snapshot snapshot, AlertQuery query) {
    Cut<ListedAlert> page = cut(alerts, ListedAlert.URGENT_FIRST, ALERTS_PER_PAGE, query);
    return new Items(
        List.of(),
        page.items().stream().map(each -> AlertRow.of(each, snapshot, query, Set.of())).toList(),
        page.paging(),
        "alerts",
        false,
        "");
  }

  /// A single group is expanded by default.
  private static Items groups(AlertListing listing, AlertQuery query) {
    Cut<AlertGroup> page = cut(listing.groups(), AlertGroup.URGENT_FIRST, GROUPS_PER_PAGE, query);
    List<String> requested = query.list("open");
    boolean all = requested.contains("all") || (requested.isEmpty() && page.items().size() == 1);
    List<String> open =
        page.items().stream()
            .map(AlertGroup::id)
            .filter(id -> all || requested.contains(id))
            .toList();
    return new Items(
        page.items().stream()
            .map(group -> GroupRow.of(group, listing.snapshot(), query, open))
            .toList(),
        List.of(),
        page.paging(),
        "groups",
        !open.isEmpty(),
        query.with("open", open.isEmpty() ? "all" : "none").href());
  }

  private static <T> Cut<T> cut(List<T> items, Comparator<T> order, int size, AlertQuery query) {
    return Paging.cut(
        items,
        order,
        Paging.page(query.parameter("page")),
        size,
        number -> query.with("page", String.valueOf(number)).link());
  }

  private static List<Counter> stateCounters(List<ListedAlert> alerts, AlertQuery query) {
    Map<DisplayState, Integer> counts =
        alerts.stream()
            .collect(Collectors.groupingBy(ListedAlert::state, Collectors.summingInt(_ -> 1)));
    String selected = query.parameter("state");
    var counters = new ArrayList<Counter>();
    counters.add(
        new Counter(
            "all",
            alerts.size(),
            query.inState("").href(),
            selected.isEmpty() && query.hiddenStates().isEmpty(),
            alerts.isEmpty()));
    for (DisplayState state : DisplayState.values()) {
      int count = counts.getOrDefault(state, 0);
      boolean isSelected = selected.equals(state.word());
      if (count > 0
          || isSelected
          || state == DisplayState.FIRING
          || state == DisplayState.SILENCED) {
        counters.add(
            new Counter(
                state.word(), count, query.inState(state.word()).href(), isSelected, count == 0));
      }
    }
    return counters;
  }

  private static List<Counter> ackCounters(List<ListedAlert> alerts, AlertQuery query) {
    int acknowledged = (int) alerts.stream().filter(each -> each.ack().isPresent()).count();
    return List.of(
        ackCounter("unacknowledged", alerts.size() - acknowledged, "false", query),
        ackCounter("acknowledged", acknowledged, "true", query));
  }

  private static Counter ackCounter(String word, int count, String value, AlertQuery query) {
    boolean selected = query.parameter("ack").equals(value);
    return new Counter(
        word, count, query.select("ack", selected ? "" : value).href(), selected, count == 0);
  }
}
