package tocsin.server.ui.silences;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import tocsin.labels.Matcher;
import tocsin.server.api.alertmanager.SilenceAuthors;
import tocsin.server.http.RequestScope;
import tocsin.server.member.services.ScopeMatchers;
import tocsin.server.member.services.SilenceView;
import tocsin.server.ui.alerts.AlertQuery;
import tocsin.server.ui.alerts.ListedAlert;
import tocsin.server.ui.alerts.Snapshot;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Counter;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.LinkedText;
import tocsin.server.ui.page.OpenedVersion;
import tocsin.server.ui.page.Paging;
import tocsin.server.ui.page.Paging.Cut;
import tocsin.server.ui.page.Phrases;
import tocsin.silence.RecurringEntry;
import tocsin.silence.Silence;

/// The model of the silence list.
record SilenceList(
    String search,
    String state,
    List<Counter> counters,
    List<Row> silences,
    boolean nothing,
    Paging paging,
    String what,
    String summary,
    String view) {
  private static final int PAGE_SIZE = 50;
  private static final List<String> STATES = List.of("active", "pending", "expired");

  /// One silence.
  ///
  /// @param affects how many alerts it mutes now
  /// @param open whether it has not expired
  /// @param readOnly whether it also applies outside the scope of the page
  record Row(
      String id,
      String state,
      List<String> matchers,
      String createdBy,
      String savedBy,
      String expiredBy,
      String recurring,
      boolean followsRecurring,
      LinkedText comment,
      Ago starts,
      Ago ends,
      Ago updated,
      String affects,
      boolean open,
      boolean readOnly,
      OpenedVersion version,
      String alertsHref) {
    static Row of(SilenceView silence, Map<String, Integer> muted, Instant now) {
      return new Row(
          silence.id(),
          silence.state(),
          silence.matchers().stream().map(Matcher::toString).toList(),
          silence.createdBy(),
          silence.annotations().getOrDefault(SilenceAuthors.ANNOTATION, ""),
          silence.annotations().getOrDefault(Silence.EXPIRED_BY, ""),
          silence.annotations().getOrDefault(RecurringEntry.NAME_ANNOTATION, ""),
          RecurringEntry.isOccurrence(silence.id(), silence.endsAt(), silence.annotations()),
          LinkedText.of(silence.comment()),
          Ago.of(silence.startsAt(), now),
          Ago.of(silence.endsAt(), now),
          Ago.of(silence.updatedAt(), now),
          Phrases.count(muted.getOrDefault(silence.id(), 0), "alert"),
          !silence.isExpired(),
          isReadOnly(silence),
          SilenceForm.version(silence),
          Link.to("").with("filter", AlertQuery.text(silence.matchers())).toString());
    }
  }

  static SilenceList of(
      List<SilenceView> silences,
      Fields query,
      Snapshot snapshot,
      Function<String, List<Matcher>> parser) {
    String state = query.get("state").isEmpty() ? "active" : query.get("state");
    // Alertmanager's bookmarks call the parameter `filter`.
    String search = query.get("search").isEmpty() ? query.get("filter") : query.get("search");
    List<SilenceView> found =
        silences.stream().filter(containing(search).or(withMatchers(search, parser))).toList();
    Cut<SilenceView> page =
        Paging.cut(
            inState(found, state),
            order(state).thenComparing(SilenceView::id),
            Paging.page(query.get("page")),
            PAGE_SIZE,
            number -> link(state, search).with("page", String.valueOf(number)));
    Map<String, Integer> muted = mutedCounts(snapshot);
    var counters = new ArrayList<Counter>();
    for (String each : STATES) {
      int count = inState(found, each).size();
      counters.add(
          new Counter(each, count, link(each, search).toString(), each.equals(state), count == 0));
    }
    return new SilenceList(
        search,
        state,
        counters,
        page.items().stream().map(each -> Row.of(each, muted, snapshot.at())).toList(),
        page.items().isEmpty(),
        page.paging(),
        "silences",
        Phrases.count(page.paging().total(), state + " silence"),
        Link.to("").with("state", state).with("search", search).toString());
  }

  static boolean isReadOnly(SilenceView silence) {
    return RequestScope.current()
        .filter(scope -> !ScopeMatchers.areOwn(scope, silence.matchers()))
        .isPresent();
  }

  /// How many alerts each silence mutes.
  static Map<String, Integer> mutedCounts(Snapshot snapshot) {
    var counts = new HashMap<String, Integer>();
    for (ListedAlert alert : snapshot.alerts()) {
      alert.view().status().silencedBy().forEach(id -> counts.merge(id, 1, Integer::sum));
    }
    return counts;
  }

  static Link link(String state, String search) {
    return Link.to("silences")
        .with("state", state.equals("active") ? "" : state)
        .with("search", search);
  }

  private static List<SilenceView> inState(List<SilenceView> silences, String state) {
    return silences.stream().filter(each -> each.state().equals(state)).toList();
  }

  private static Predicate<SilenceView> containing(String search) {
    String wanted = search.toLowerCase(Locale.ROOT);
    return silence ->
        (silence.createdBy() + " " + silence.comment() + " " + silence.matchers())
            .toLowerCase(Locale.ROOT)
            .contains(wanted);
  }

  private static Predicate<SilenceView> withMatchers(
      String search, Function<String, List<Matcher>> parser) {
    try {
      List<Matcher> wanted = parser.apply(search);
      return silence -> silence.matchers().containsAll(wanted);
    } catch (IllegalArgumentException _) {
      return _ -> false;
    }
  }

  private static Comparator<SilenceView> order(String state) {
    return switch (state) {
      case "pending" -> Comparator.comparing(SilenceView::startsAt);
      case "expired" -> Comparator.comparing(SilenceView::endsAt).reversed();
      // Not by the end, or an extension would move its row from under the finger.
      default -> Comparator.comparing(SilenceView::startsAt).reversed();
    };
  }
}
