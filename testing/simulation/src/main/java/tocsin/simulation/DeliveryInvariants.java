package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import tocsin.notify.Notification;
import tocsin.notify.SendResult;
import tocsin.simulation.RandomRouting.Endpoint;

/// Checks the invariants of `docs/internals/delivery.md` from the receivers' side: safety at every
/// request, and completeness at the end.
final class DeliveryInvariants {
  /// How long members may disagree after a cluster fault has ended.
  private static final Duration RECOVERY = Duration.ofSeconds(15);

  private static final Duration FIRST_RETRY = Duration.ofSeconds(2);

  private final RandomRouting routing;
  private final List<Request> requests = new ArrayList<>();
  private final Map<String, Request> byIdempotencyKey = new HashMap<>();
  private final Map<Invariant, String> violations = new EnumMap<>(Invariant.class);
  private final Map<Episode, Set<Endpoint>> due = new LinkedHashMap<>();
  private final Set<Episode> silenced = new HashSet<>();
  private Instant lastFault = Instant.MIN;
  private int duplicates;

  enum Invariant {
    ONE_SENDER,
    DUPLICATE_HAS_CAUSE,
    FIRING_DELIVERED,
    RESOLUTION_DELIVERED,
    NO_FIRING_AFTER_RESOLUTION,
    PERMITS_RETURNED,
    INCIDENT_OPEN_WHILE_FIRING,
    IDEMPOTENCY_KEY_UNIQUE,
    FAILURE_RETRIED
  }

  /// A request as an endpoint saw it.
  ///
  /// @param accepted whether the endpoint acted on it, whatever response the sender got
  record Request(
      Instant start,
      Instant end,
      String member,
      Endpoint endpoint,
      Notification notification,
      Set<Episode> firing,
      Set<Episode> resolved,
      boolean accepted,
      SendResult response) {
    boolean isDigest() {
      return notification.groupKey().startsWith("digest");
    }

    boolean hasKeyOf(Request other) {
      return endpoint.equals(other.endpoint)
          && !isDigest()
          && notification.groupKey().equals(other.notification.groupKey());
    }

    boolean hasAlertsOf(Request other) {
      return firing.equals(other.firing) && resolved.equals(other.resolved);
    }

    @Override
    public String toString() {
      return "%s %s -> %s/%d %s (%s) firing %s resolved %s %s%s"
          .formatted(
              end,
              member,
              endpoint.receiver(),
              endpoint.index(),
              notification.groupKey(),
              notification.reason(),
              firing,
              resolved,
              response.getClass().getSimpleName(),
              accepted ? ", accepted" : "");
    }
  }

  DeliveryInvariants(RandomRouting routing) {
    this.routing = routing;
  }

  /// Records that a member is down, paused or partitioned, or that messages are being lost.
  void clusterFault(Instant until) {
    if (until.isAfter(lastFault)) {
      lastFault = until;
    }
  }

  /// Records that an alert has fired for long enough to be flushed on all its routes.
  void due(Episode alert) {
    due.computeIfAbsent(alert, _ -> new LinkedHashSet<>(routing.endpointsOf(alert.labels())));
  }

  /// Records that a reload may have moved a firing alert to other receivers.
  void rerouted(Episode alert) {
    due.remove(alert);
  }

  void silenced(Episode alert) {
    silenced.add(alert);
  }

  void check(Request request) {
    List<Request> earlier = requests.stream().filter(request::hasKeyOf).toList();
    checkConcurrency(request, earlier);
    Request sameKey =
        byIdempotencyKey.putIfAbsent(request.notification().idempotencyKey(), request);
    if (sameKey != null && !sameKey.hasAlertsOf(request)) {
      violated(Invariant.IDEMPOTENCY_KEY_UNIQUE, sameKey, request);
    }
    List<Request> accepted = earlier.stream().filter(Request::accepted).toList();
    if (request.accepted() && !accepted.isEmpty()) {
      checkDuplicate(accepted.getLast(), request);
      accepted.forEach(before -> checkOrder(before, request));
    }
    requests.add(request);
  }

  private boolean hasFaultSince(Request request) {
    return lastFault.isAfter(request.start().minus(RECOVERY));
  }

  private void checkConcurrency(Request request, List<Request> earlier) {
    if (hasFaultSince(request)) {
      return;
    }
    if (!earlier.isEmpty() && earlier.getLast().end().isAfter(request.start())) {

      violated(Invariant.ONE_SENDER, earlier.getLast(), request);
    }
    long inFlight =
        requests.stream()
            .filter(other ->
                other.end().isAfter(request.start()) && !other.start().isAfter(request.start()))
            .filter(other ->
                other.member().equals(request.member())
                    && other.endpoint().equals(request.endpoint()))
            .count();
    if (inFlight >= routing.policy(request.endpoint().receiver()).atOnce()) {
      violated(Invariant.PERMITS_RETURNED, request);
    }
  }

  private void checkDuplicate(Request before, Request request) {
    if (!before.hasAlertsOf(request)
        || request.notification().reason().equals("repeat interval elapsed")
        || !Collections.disjoint(silenced, request.firing())) {
      return;
    }
    duplicates++;
    if (before.response() instanceof SendResult.Delivered && !hasFaultSince(before)) {
      violated(Invariant.DUPLICATE_HAS_CAUSE, before, request);
    }
  }

  private void checkOrder(Request before, Request request) {
    if (hasFaultSince(before)) {
      return;
    }
    if (request.firing().stream()
        .anyMatch(alert ->
            before.resolved().contains(alert)
                && !lastFault.isAfter(alert.start())
                && !(before.response() instanceof SendResult.Retryable
                    && answersRefusal(before, alert)))) {
      violated(Invariant.NO_FIRING_AFTER_RESOLUTION, before, request);
    }
    if (request.endpoint().incidents()
        && request.firing().isEmpty()
        && !before.firing().stream().allMatch(Episode::isOver)) {
      violated(Invariant.INCIDENT_OPEN_WHILE_FIRING, before, request);
    }
  }

  /// Checks that the first failure for each key was retried at once. Holds only if nothing else can
  /// delay a retry.
  void checkRetries() {
    for (Request request : requests) {
      List<Request> same = requests.stream().filter(request::hasKeyOf).limit(2).toList();
      if (request.response() instanceof SendResult.Retryable
          && same.indexOf(request) == 0
          && (same.size() == 1
              || same.getLast().start().isAfter(request.end().plus(FIRST_RETRY)))) {
        violated(Invariant.FAILURE_RETRIED, request);
      }
    }
  }

  /// Checks that these alerts have reached their endpoints, if they were due and are not muted.
  void checkAnnounced(Predicate<Episode> which) {
    List<Request> accepted = requests.stream().filter(Request::accepted).toList();
    due.forEach((alert, endpoints) -> {
      for (Endpoint endpoint : endpoints) {
        if (which.test(alert)
            && !isMuted(alert)
            && accepted.stream()
                .noneMatch(each -> each.endpoint().equals(endpoint) && announces(each, alert))) {
          violated(Invariant.FIRING_DELIVERED, alert, endpoint);
        }
      }
    });
  }

  /// Checks completeness, after all alerts have resolved and the dead letters have been retried.
  void checkDelivered() {
    checkAnnounced(_ -> true);
    List<Request> accepted = requests.stream().filter(Request::accepted).toList();
    for (int i = 0; i < accepted.size(); i++) {
      Request request = accepted.get(i);
      List<Request> later = accepted.subList(i + 1, accepted.size());
      for (Episode alert : request.firing()) {
        if (needsResolution(request.endpoint(), alert)
            && later.stream().noneMatch(each -> resolves(each, request, alert))) {
          violated(Invariant.RESOLUTION_DELIVERED, alert, request);
        }
      }
    }
  }

  /// After a cluster fault, a member that never saw an alert firing may be the first to report it,
  /// as resolved. So is an ended alert whose firing the receiver has just refused.
  private boolean announces(Request request, Episode alert) {
    return request.firing().contains(alert)
        || (request.resolved().contains(alert)
            && (lastFault.isAfter(alert.start()) || answersRefusal(request, alert)));
  }

  /// Whether the sender's previous request for this key had the alert as firing, and was refused.
  /// The next one lists it as resolved, as Alertmanager's does.
  private boolean answersRefusal(Request request, Episode alert) {
    return requests.subList(0, requests.indexOf(request)).reversed().stream()
        .filter(each -> each.hasKeyOf(request) && each.member().equals(request.member()))
        .findFirst()
        .filter(last -> last.response() instanceof SendResult.Refused)
        .filter(last -> last.firing().contains(alert))
        .isPresent();
  }

  private boolean needsResolution(Endpoint endpoint, Episode alert) {
    return endpoint.sendResolved() && (endpoint.incidents() || !isMuted(alert));
  }

  private boolean isMuted(Episode alert) {
    return silenced.contains(alert) || routing.wasMutedByReload(alert.labels());
  }

  private static boolean resolves(Request later, Request firing, Episode alert) {
    if (firing.endpoint().incidents()) {
      return later.hasKeyOf(firing) && later.firing().isEmpty();
    }
    return later.endpoint().equals(firing.endpoint())
        && later.resolved().contains(alert)
        && (later.hasKeyOf(firing) || later.isDigest() || firing.isDigest());
  }

  void violated(Invariant invariant, Object... evidence) {
    violations.computeIfAbsent(invariant, _ -> Arrays.toString(evidence));
  }

  Map<Invariant, String> violations() {
    return violations;
  }

  int requests() {
    return requests.size();
  }

  int duplicates() {
    return duplicates;
  }
}
