package tocsin.server.api.scopes;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.quota.Limit;
import tocsin.reason.Reason;
import tocsin.server.api.alertmanager.AlertFilter;
import tocsin.server.api.alertmanager.Alerting;
import tocsin.server.http.RequestScope;
import tocsin.server.member.services.BatchedList;
import tocsin.server.member.services.ScopeMatchers;
import tocsin.server.member.services.TeamRouting;
import tocsin.server.member.services.VisibleConfiguration;
import tocsin.server.member.services.VisibleRouting;
import tocsin.server.teams.TeamQuotas;

/// Confines alerts, silences, receivers and the configuration. A silence that is wider than the
/// scope is visible while it mutes one of the scope's alerts, and cannot be changed.
public record ScopedAlerting(Alerting all, TeamRouting routing, TeamQuotas quotas)
    implements Alerting {
  private static @Nullable Scope scope() {
    return RequestScope.current().orElse(null);
  }

  private VisibleAlerts visibleTo(Scope scope) {
    return new VisibleAlerts(all, scope, routing.visibleTo(scope));
  }

  @Override
  public Instant now() {
    return all.now();
  }

  @Override
  public Duration resolveTimeout() {
    return all.resolveTimeout();
  }

  @Override
  public Admission admission() {
    Scope scope = scope();
    return new Admission(
        scope == null ? UnaryOperator.identity() : scope::admit,
        routing.resolveTimeouts(resolveTimeout()));
  }

  @Override
  public int put(List<Alert> alerts) throws InterruptedException {
    Scope scope = scope();
    if (scope != null && !alerts.stream().allMatch(alert -> scope.contains(alert.labels()))) {
      throw RequestScope.refusal("an alert is outside that scope");
    }
    return all.put(alerts);
  }

  @Override
  public List<String> reachedLimits(List<Alert> posted) {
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

  /// An alert that names another team is recorded for its sender, and not for that team.
  @Override
  public void rejected(Reason reason, Labels alert, String message) {
    Scope scope = scope();
    all.rejected(
        reason,
        scope == null || alert.isEmpty() || scope.contains(alert)
            ? alert
            : alert.with(scope.label(), scope.values().getFirst()),
        message);
  }

  @Override
  public BatchedList<AlertView> alerts(AlertFilter filter) throws InterruptedException {
    Scope scope = scope();
    return scope == null ? all.alerts(filter) : visibleTo(scope).alerts(filter);
  }

  @Override
  public BatchedList<GroupView> groups(AlertFilter filter) throws InterruptedException {
    Scope scope = scope();
    return scope == null ? all.groups(filter) : visibleTo(scope).groups(filter);
  }

  @Override
  public List<SilenceView> silences() throws InterruptedException {
    Scope scope = scope();
    if (scope == null) {
      return all.silences();
    }
    Set<String> muting = visibleTo(scope).mutingSilences();
    return all.silences().stream()
        .filter(each -> isOwn(scope, each) || muting.contains(each.id()))
        .toList();
  }

  @Override
  public Optional<SilenceView> silence(String id) throws InterruptedException {
    Scope scope = scope();
    Optional<SilenceView> found = all.silence(id);
    boolean visible =
        scope == null
            || found.isEmpty()
            || isOwn(scope, found.get())
            || visibleTo(scope).mutingSilences().contains(id);
    return visible ? found : Optional.empty();
  }

  @Override
  public SilenceAnswer putSilence(PostedSilence silence) throws InterruptedException {
    Scope scope = scope();
    if (scope == null) {
      return all.putSilence(silence);
    }
    if (silence.id().isPresent() && !isChangeable(scope, silence.id().get())) {
      return new SilenceAnswer.Unknown();
    }
    Optional<String> problem = ScopeMatchers.problem(scope, silence.matchers());
    if (problem.isPresent()) {
      return new SilenceAnswer.Invalid("invalid silence: " + problem.get());
    }
    return all.putSilence(
        new PostedSilence(
            silence.id(),
            scope.confine(silence.matchers()),
            silence.startsAt(),
            silence.endsAt(),
            silence.createdBy(),
            silence.comment(),
            silence.annotations(),
            silence.user()));
  }

  @Override
  public boolean expireSilence(String id, String user) throws InterruptedException {
    Scope scope = scope();
    return (scope == null || isChangeable(scope, id)) && all.expireSilence(id, user);
  }

  /// False if the silence is not visible; refuses the request if it is read-only. The matchers of
  /// an ID never change, so the result stays valid.
  private boolean isChangeable(Scope scope, String id) throws InterruptedException {
    Optional<SilenceView> found = silence(id);
    if (found.isPresent() && !isOwn(scope, found.get())) {
      throw RequestScope.refusal("this silence also applies outside that scope");
    }
    return found.isPresent();
  }

  private static boolean isOwn(Scope scope, SilenceView silence) {
    return ScopeMatchers.areOwn(scope, silence.matchers());
  }

  @Override
  public List<ReceiverView> receivers() {
    Scope scope = scope();
    if (scope == null) {
      return all.receivers();
    }
    VisibleRouting visible = routing.visibleTo(scope);
    return all.receivers().stream().filter(each -> visible.lists(each.name())).toList();
  }

  @Override
  public String configuration() {
    Scope scope = scope();
    return scope == null
        ? all.configuration()
        : VisibleConfiguration.print(routing.visibleTo(scope));
  }
}
