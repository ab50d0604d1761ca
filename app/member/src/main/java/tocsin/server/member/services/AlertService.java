package tocsin.server.member.services;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.GroupView;
import tocsin.quota.Limit;
import tocsin.reason.Reason;
import tocsin.server.member.Member;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.server.member.environment.LoopCalls;
import tocsin.server.teams.TeamQuotas;

/// Stores and lists the alerts of a scope.
public final class AlertService {
  private final Member member;
  private final PipelinePart part;
  private final TeamRouting routing;
  private final AlertListings listings;

  /// What applies to each posted alert.
  ///
  /// @param labels returns the labels to store, or throws IllegalArgumentException with the reason
  ///   for refusing the alert
  /// @param resolveTimeout the lifetime of an alert with these labels and no end time
  public record Admission(
      UnaryOperator<Labels> labels, Function<Labels, Duration> resolveTimeout) {}

  AlertService(Member member, TeamRouting routing, LongConsumer memory) {
    this.member = member;
    this.part = member.pipeline();
    this.routing = routing;
    this.listings = new AlertListings(part, memory);
  }

  public Instant now() {
    return part.loop().now();
  }

  /// How the alerts of one request are admitted.
  public Admission admission(Optional<Scope> scope) {
    return new Admission(
        scope.isPresent() ? scope.get()::admit : UnaryOperator.identity(),
        routing.resolveTimeouts(part.config().pipeline().resolveTimeout()));
  }

  /// Stores alerts. Returns once they are on disk, and a peer has confirmed them or none did in
  /// time.
  ///
  /// @return the number that a limit rejected
  public int put(Optional<Scope> scope, List<Alert> alerts) throws InterruptedException {
    if (scope.isPresent()
        && !alerts.stream().allMatch(alert -> scope.get().contains(alert.labels()))) {
      throw new OutsideScopeException("an alert is outside that scope");
    }

    return LoopCalls.await(
        member
            .environment()
            .outputs()
            .ingest(alerts, () -> LoopCalls.start(part.loop(), () -> part.pipeline().put(alerts))));
  }

  /// The messages of the limits that the teams of these alerts have reached since they were read.
  public List<String> reachedLimits(List<Alert> posted) {
    TeamQuotas quotas = member.teams().quotas();
    Instant read = posted.getFirst().updatedAt();
    return posted.stream()
        .flatMap(alert -> quotas.limitedTeam(alert.labels(), Limit.ALERTS).stream())
        .distinct()
        .filter(team ->
            quotas
                .record(team, Limit.ALERTS)
                .filter(reached -> !reached.last().isBefore(read))
                .isPresent())
        .map(team -> Limit.ALERTS.exceeded(team, quotas.limitsOf(team).of(Limit.ALERTS)))
        .toList();
  }

  /// Records that a posted alert was not accepted, or a whole request if there are no labels. An
  /// alert that names another team is recorded for its sender, and not for that team.
  public void rejected(Optional<Scope> scope, Reason reason, Labels alert, String message) {
    Labels recorded = alert;
    if (scope.isPresent() && !alert.isEmpty() && !scope.get().contains(alert)) {
      recorded = alert.with(scope.get().label(), scope.get().values().getFirst());
    }
    part.rejectedAlerts().add(reason, recorded, message);
    if (reason == Reason.ALERT_TOO_LARGE) {
      part.pipeline().overLimit().add(recorded, message, now());
    }
  }

  /// The unresolved alerts, sorted by fingerprint. The receiver filter needs to match only one of
  /// an alert's receivers.
  public BatchedList<AlertView> alerts(Optional<Scope> scope, AlertFilter filter)
      throws InterruptedException {
    return scope.isEmpty() ? listings.alerts(filter) : visibleTo(scope.get()).alerts(filter);
  }

  /// The groups that have matching unresolved alerts. Groups and alerts are in Alertmanager's
  /// order.
  public BatchedList<GroupView> groups(Optional<Scope> scope, AlertFilter filter)
      throws InterruptedException {
    return scope.isEmpty() ? listings.groups(filter) : visibleTo(scope.get()).groups(filter);
  }

  VisibleAlerts visibleTo(Scope scope) {
    return new VisibleAlerts(listings, scope, routing.visibleTo(scope));
  }
}
