package tocsin.server.ui.alerts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.oncall.ReceiverGraph;
import tocsin.server.http.RequestScope;
import tocsin.server.member.services.ReceiverService;
import tocsin.server.ui.alerts.Snapshot.NotificationGroup;

/// Finds the alerts that a view lists.
public record AlertFinder(
    Snapshots snapshots, Function<String, List<Matcher>> parser, ReceiverService receivers) {
  /// Applies the search and the receiver filter. If either is invalid, nothing matches.
  public AlertListing find(AlertQuery query) throws InterruptedException {
    Snapshot snapshot = snapshots.latest();
    Search search;
    Predicate<String> isWanted;
    try {
      search = Search.parse(query.parameter("filter"), parser, snapshot.alertNames());
      isWanted = receiverFilter(query.parameter("receiver"));
    } catch (IllegalArgumentException e) {
      return new AlertListing(
          snapshot,
          query,
          new Search(List.of(), List.of()),
          List.of(),
          String.valueOf(e.getMessage()));
    }
    var matching = new ArrayList<NotificationGroup>();
    for (NotificationGroup group : snapshot.groups()) {
      if (isWanted.test(group.receiver())) {
        matching.add(
            new NotificationGroup(group.labels(), group.receiver(), search.filter(group.alerts())));
      }
    }
    return new AlertListing(snapshot, query, search, matching, "");
  }

  /// Takes a receiver's name or, as Alertmanager does, a regular expression. Receivers that fall
  /// back or escalate to a match are included.
  private Predicate<String> receiverFilter(String text) {
    if (text.isEmpty()) {
      return _ -> true;
    }
    ReceiverGraph reach = receivers.reach();
    Matcher wanted =
        Matcher.of(
            reach.names().contains(text) ? MatchType.EQUAL : MatchType.MATCHES, "receiver", text);
    // An expression must not reveal the names of receivers that the user cannot list.
    var targets = new HashSet<>(Set.of(text));
    receivers.names(RequestScope.current()).stream().filter(wanted::matches).forEach(targets::add);
    var known = new HashMap<String, Boolean>();
    return name ->
        known.computeIfAbsent(
            name, _ -> wanted.matches(name) || !Collections.disjoint(targets, reach.others(name)));
  }
}
