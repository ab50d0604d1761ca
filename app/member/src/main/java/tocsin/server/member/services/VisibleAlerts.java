package tocsin.server.member.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.notify.Receiver;
import tocsin.pipeline.AlertStatus;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.GroupView;

/// The alerts and groups of one scope, without what they would reveal of other teams.
final class VisibleAlerts {
  /// Stands for another team's receiver, which gets these alerts only if that team's routes are not
  /// confined.
  private static final Receiver HIDDEN = new Receiver("<hidden>", List.of());

  private final AlertListings all;
  private final Scope scope;
  private final VisibleRouting routing;
  private @Nullable Set<Fingerprint> fingerprints;

  VisibleAlerts(AlertListings all, Scope scope, VisibleRouting routing) {
    this.all = all;
    this.scope = scope;
    this.routing = routing;
  }

  BatchedList<AlertView> alerts(AlertFilter filter) throws InterruptedException {
    BatchedList<AlertView> found = all.alerts(confine(filter));
    return () -> views(found.next());
  }

  BatchedList<GroupView> groups(AlertFilter filter) throws InterruptedException {
    BatchedList<GroupView> found = all.groups(confine(filter));
    return () -> {
      var batch = new ArrayList<GroupView>();
      for (GroupView group : found.next()) {
        // Route labels are rendered from all of a group's alerts.
        batch.add(
            new GroupView(
                group.key(),
                group.routeId(),
                group.labels(),
                routing.monitors(group.receiver()) ? group.routeLabels() : Labels.EMPTY,
                shown(group.receiver()),
                views(group.alerts()),
                group.nextFlush(),
                group.version()));
      }
      return batch;
    };
  }

  /// The IDs of the silences that mute any of the alerts now.
  Set<String> mutingSilences() throws InterruptedException {
    return unredacted()
        .flatMap(view -> view.status().silencedBy().stream())
        .collect(Collectors.toSet());
  }

  private Stream<AlertView> unredacted() throws InterruptedException {
    return all.alerts(confine(AlertFilter.ALL)).rest().stream();
  }

  private AlertFilter confine(AlertFilter filter) {
    return new AlertFilter(
        labels -> scope.contains(labels) && filter.labels().test(labels),
        scope.confine(filter.matchers()),
        receiver -> filter.receivers().test(routing.isForeign(receiver.name()) ? HIDDEN : receiver),
        filter.active(),
        filter.silenced(),
        filter.inhibited(),
        filter.muted());
  }

  private String shown(String receiver) {
    return routing.isForeign(receiver) ? HIDDEN.name() : receiver;
  }

  private List<AlertView> views(List<AlertView> found) throws InterruptedException {
    var views = new ArrayList<AlertView>(found.size());
    for (AlertView view : found) {
      views.add(
          new AlertView(
              view.alert(),
              status(view.status()),
              view.receivers().stream().map(this::shown).toList()));
    }
    return views;
  }

  /// An alert that something outside the scope inhibits is still `suppressed`.
  private AlertStatus status(AlertStatus status) throws InterruptedException {
    if (status.inhibitedBy().isEmpty() && status.mutedBy().isEmpty()) {
      return status;
    }
    return new AlertStatus(
        status.state(),
        status.silencedBy(),
        status.inhibitedBy().stream().filter(fingerprints()::contains).toList(),
        status.mutedBy().stream().filter(name -> !routing.isForeignInterval(name)).toList());
  }

  private Set<Fingerprint> fingerprints() throws InterruptedException {
    if (fingerprints == null) {
      fingerprints =
          unredacted().map(view -> view.alert().fingerprint()).collect(Collectors.toSet());
    }
    return fingerprints;
  }
}
