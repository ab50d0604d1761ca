package tocsin.rules.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.rules.GroupOwnership;
import tocsin.rules.backlog.Arrivals;
import tocsin.rules.evaluation.RuleContext;
import tocsin.rules.replicated.AlertTimeline.Span;
import tocsin.rules.time.Deadline;

/// Knows whether this member is cut off: it reaches no majority, and no sender reaches it. It then
/// sends one alert that says so, in place of those that its lack of samples would cause. It stays
/// so for a moment after it is reached again: the other of the two, and the missed samples, usually
/// follow, and what it concluded without them would override the majority's alerts. Confined to the
/// rules loop.
final class Isolation {
  private static final String ALERT = "TocsinMemberCutOff";

  private final RuleContext context;
  private final GroupOwnership cluster;
  private final Arrivals arrivals;
  private final Consumer<Instant> onReached;
  private final Deadline rejoinWait;
  private Optional<Instant> majorityLostAt = Optional.empty();
  private Instant rejoinedAt = Instant.MIN;
  private Optional<Span> lastCutOff = Optional.empty();
  private Optional<Instant> cutOffSince = Optional.empty();
  private Optional<Instant> resumesAt = Optional.empty();
  private Optional<Instant> alertStart = Optional.empty();

  /// @param onReached gets the time since which evaluations may have lacked samples
  Isolation(
      RuleContext context, GroupOwnership cluster, Arrivals arrivals, Consumer<Instant> onReached) {
    this.context = context;
    this.cluster = cluster;
    this.arrivals = arrivals;
    this.onReached = onReached;
    this.rejoinWait = new Deadline(context.loop(), context.timing().rewinding().rejoinWait());
  }

  /// Follows the membership and the senders.
  void update() {
    Instant now = context.loop().now();
    Optional<Instant> lost = majorityLostAt;
    if (cluster.isInMajority()) {
      majorityLostAt = Optional.empty();
      resumesAt = Optional.empty();
      lost.ifPresent(at -> {
        rejoinWait.restart();
        Instant since =
            cutOffSince.filter(at::isAfter).orElse(at).minus(context.timing().senderSilence());
        rejoinedAt = now;
        lastCutOff = cutOffSince.map(_ -> new Span(since, now));
        onReached.accept(since);
      });
      cutOffSince = rejoinWait.isPending() ? cutOffSince : Optional.empty();
      return;
    }
    majorityLostAt = Optional.of(lost.orElse(now));
    Instant received = arrivals.lastReceived();
    if (received.isBefore(majorityLostAt.get())
        || received.isBefore(now.minus(context.timing().senderSilence()))) {
      cutOffSince = Optional.of(cutOffSince.orElse(now));
      resumesAt = Optional.empty();
      arrivals.whenReceived(this::update);
    } else {
      cutOffSince.ifPresent(since -> reachedBySender(since, now));
    }
  }

  /// It waits no longer than it was cut off, so a member that only loses its peers hardly pauses.
  private void reachedBySender(Instant since, Instant now) {
    if (resumesAt.isEmpty()) {
      Duration wait =
          Collections.min(
              List.of(Duration.between(since, now), context.timing().rewinding().rejoinWait()));
      resumesAt = Optional.of(now.plus(wait));
      context.loop().after(wait, this::update);
    }
    if (!now.isBefore(resumesAt.get())) {
      cutOffSince = Optional.empty();
      onReached.accept(since);
    }
  }

  Optional<Instant> cutOffSince() {
    update();
    return cutOffSince;
  }

  Optional<Span> lastCutOff() {
    update();
    return lastCutOff;
  }

  boolean awaitsPeers(Instant at) {
    update();
    return majorityLostAt.isPresent()
        || rejoinedAt.isAfter(at.minus(context.timing().rewinding().repairTime()));
  }

  /// Whether it has just regained the majority, so that its peers' samples are to come.
  boolean hasJustRejoined() {
    update();
    return rejoinWait.isPending();
  }

  /// Sends, refreshes or resolves the alert.
  ///
  /// @param skipsRules whether this member has live alerting rules that being cut off stops
  void alert(boolean skipsRules) {
    Instant now = context.loop().now();
    boolean fires =
        skipsRules
            && cutOffSince()
                .filter(since -> !now.isBefore(since.plus(context.timing().senderSilence())))
                .isPresent();
    Optional<Instant> start = fires ? Optional.of(alertStart.orElse(now)) : alertStart;
    alertStart = fires ? start : Optional.empty();
    if (start.isPresent()) {
      Labels labels =
          Labels.of(Labels.ALERT_NAME, ALERT, "member", context.self(), "severity", "critical");
      Labels annotations =
          Labels.of(
              "summary",
              "This Tocsin member reaches no majority of its cluster and receives no"
                  + " samples, so it evaluates no alerting rules. Check its network,"
                  + " its peers and its senders.");
      Instant end = fires ? now.plus(context.timing().senderSilence().multipliedBy(4)) : now;
      context
          .alerts()
          .acceptAlarm(
              new Alert(
                  labels,
                  annotations,
                  start.get(),
                  end,
                  now,
                  context.settings().externalUrl(),
                  false));
    }
  }
}
