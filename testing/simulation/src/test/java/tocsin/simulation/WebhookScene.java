package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import tocsin.events.WebhookMessage.Cause;
import tocsin.simulation.EventSite.Sent;

/// What an Alertmanager or Grafana sends about one alert. The scenes come in pairs that begin alike
/// and must end differently.
enum WebhookScene {
  ENDS_WHILE_MUTED(false),
  SENDER_RESTARTS(true),

  ENDS_BEYOND_THE_CUT(false),
  FIRES_BEYOND_THE_CUT(true),

  LATE_COPY(false),
  OUTAGE_RETURNS(true),

  REPEATS_STOP(false),
  REFUSALS_STOP(true);

  private final boolean fires;

  WebhookScene(boolean fires) {
    this.fires = fires;
  }

  /// Whether the alert fires at its sender in the end.
  boolean fires() {
    return fires;
  }

  /// @param pause the time since the response to the message before
  record Message(Duration pause, Cause cause, int truncated, int invalid, List<Sent> alerts) {
    static Message after(long seconds, Sent... alerts) {
      return new Message(Duration.ofSeconds(seconds), Cause.UNKNOWN, 0, 0, List.of(alerts));
    }

    Message cut(Cause reason) {
      return new Message(pause, reason, 1, 0, alerts);
    }

    Message refused() {
      return new Message(pause, cause, 0, 1, alerts);
    }

    CompletableFuture<?> send(EventSite site, String member, String group) {
      return site.report(member, group, cause, truncated, invalid, alerts.toArray(Sent[]::new));
    }
  }

  List<Message> messages(String key, Instant start, SplittableRandom random) {
    long lasts = random.nextLong(1, 60);
    var alert = new Sent(key, start);
    var other = new Sent(key + "-other", start);
    Message both = Message.after(0, alert, other);
    Message otherEnds = Message.after(lasts, other.endingAt(start.plusSeconds(lasts)));
    Message ends = Message.after(lasts, alert.endingAt(start.plusSeconds(lasts)));
    Message again = Message.after(60, alert);
    Message returns = Message.after(random.nextLong(1, 60), alert);
    return switch (this) {
      case ENDS_WHILE_MUTED -> List.of(both, otherEnds);
      case SENDER_RESTARTS ->
          List.of(both, otherEnds, Message.after(random.nextLong(1, 420), alert));
      case ENDS_BEYOND_THE_CUT -> List.of(both, otherEnds.cut(Cause.ALL_RESOLVED));
      case FIRES_BEYOND_THE_CUT -> List.of(both, otherEnds.cut(Cause.UNKNOWN));
      case LATE_COPY -> List.of(again, ends, returns, ends);
      case OUTAGE_RETURNS -> List.of(again, ends, returns);
      case REPEATS_STOP -> List.of(again, again, again, again);
      case REFUSALS_STOP -> List.of(again.refused(), again.refused(), again.refused(), again);
    };
  }
}
