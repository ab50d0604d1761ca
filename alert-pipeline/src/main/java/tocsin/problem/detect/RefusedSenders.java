package tocsin.problem.detect;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.problem.AlarmLabels;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.Problem.State;
import tocsin.problem.ProblemKind;

/// Finds the senders whose posts of alerts are refused, as after a login was turned on.
///
/// A refused request is not read, so its alerts are unknown. They show as the alerts that were last
/// refreshed just before an address's refusals began, and have expired since. A stray client leaves
/// no such alerts, and is only listed.
final class RefusedSenders implements Detector {
  /// Prometheus posts every minute or two. A longer time without a refusal ends the problem.
  private static final Duration MAX_GAP = Duration.ofMinutes(5);

  /// Fewer refusals, or refusals within a shorter time, come from a manual test.
  private static final int MIN_REFUSALS = 3;

  private static final Duration MIN_DURATION = Duration.ofMinutes(1);

  /// Members turn on a login one after another, so a peer may have accepted a later post.
  private static final Duration ROLLOUT = Duration.ofMinutes(1);

  private static final int MAX_ADDRESSES = 100;

  private final ProblemMonitor.Dependencies dependencies;
  private final Supplier<ProblemMonitor.Config> config;
  private final Instant startedAt;
  private final Map<String, Refusals> byAddress = new ConcurrentHashMap<>();

  /// By address. The store forgets expired alerts while the refusals go on.
  private final Map<String, List<Alert>> expired = new HashMap<>();

  private record Refusals(Instant first, Instant last, int count, String status) {
    boolean areRepeated() {
      return count >= MIN_REFUSALS && !first.plus(MIN_DURATION).isAfter(last);
    }

    boolean followLastRefreshOf(Alert alert) {
      return alert.updatedAt().isAfter(first.minus(MAX_GAP))
          && alert.updatedAt().isBefore(first.plus(ROLLOUT));
    }
  }

  RefusedSenders(ProblemMonitor.Dependencies dependencies, Supplier<ProblemMonitor.Config> config) {
    this.dependencies = dependencies;
    this.config = config;
    startedAt = dependencies.loop().now();
  }

  /// Thread-safe.
  void add(String address, String status) {
    if (byAddress.size() < MAX_ADDRESSES || byAddress.containsKey(address)) {
      Instant now = dependencies.loop().now();
      byAddress.merge(
          address,
          new Refusals(now, now, 1, status),
          (known, _) ->
              new Refusals(known.first(), now, Math.min(known.count() + 1, MIN_REFUSALS), status));
    }
  }

  @Override
  public Duration pause() {
    return Duration.ofSeconds(15);
  }

  @Override
  public List<Problem> find(Instant now) {
    byAddress.values().removeIf(each -> each.last().plus(MAX_GAP).isBefore(now));
    var repeated = new HashMap<>(byAddress);
    repeated.values().removeIf(each -> !each.areRepeated());
    expired.keySet().retainAll(repeated.keySet());
    if (repeated.isEmpty()) {
      return List.of();
    }
    List<Alert> candidates =
        dependencies.pipeline().views().all().stream()
            .filter(alert -> alert.isExpired(now) && !dependencies.hasRaised(alert))
            .toList();
    repeated.forEach((address, refusals) -> {
      List<Alert> own = candidates.stream().filter(refusals::followLastRefreshOf).toList();
      if (!own.isEmpty()) {
        expired.put(address, own);
      }
    });
    Set<String> addresses = expired.isEmpty() ? repeated.keySet() : expired.keySet();
    repeated.keySet().retainAll(addresses);
    List<Alert> lost = expired.values().stream().flatMap(List::stream).toList();
    return List.of(
        new Problem(
                ProblemKind.ALERTS_REFUSED,
                Labels.EMPTY,
                state(repeated.values(), lost, now),
                "Posts of alerts from %s are refused with status %s"
                    .formatted(
                        Problem.names(addresses.stream()),
                        Problem.names(repeated.values().stream().map(Refusals::status))),
                "Give the sender its credentials, or see the History page. Its"
                    + " alerts expire meanwhile, so do not trust their"
                    + " resolutions.")
            .losing(
                lost.stream()
                    .map(Alert::labels)
                    .filter(each -> !AlarmLabels.WATCHDOG.matches(each))));
  }

  /// Refusals that this member has seen since its start may be older, so they keep an alarm.
  private State state(Collection<Refusals> refusals, List<Alert> lost, Instant now) {
    if (lost.isEmpty()) {
      boolean mayBeOlder =
          refusals.stream().anyMatch(each -> each.first().isBefore(startedAt.plus(MAX_GAP)));
      return mayBeOlder ? State.PENDING : State.QUIET;
    }
    var reported =
        DeadSenders.besides(
            ProblemKind.ALERTS_REFUSED, dependencies.pipeline().views(), config.get().teamLabel());
    boolean isNews =
        lost.stream()
            .anyMatch(alert ->
                dependencies.pipeline().silences().muting(alert.labels(), now).isEmpty()
                    && !reported.includes(AlarmLabels.subject(alert.labels()), alert.updatedAt()));
    return isNews ? State.FIRING : State.PENDING;
  }
}
