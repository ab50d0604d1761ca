package tocsin.history.detail;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.incident.continuity.Continuity.Evidence;
import tocsin.labels.Fingerprint;
import tocsin.reason.Description;
import tocsin.reason.Reason;

/// What an event says beyond its kind. Code decides by these types, and never by their text.
///
/// The type also decides what a team may see, so use [Note], [Held] and [Quote] only for text that
/// keeps their promise. Anything else needs a type of its own.
public sealed interface Detail extends Description {
  /// Stands for an inhibiting alert that the reader may not see.
  String FOREIGN_ALERT = "an alert outside your scope";

  /// Another implementation of the interface is [Unknown].
  static Detail of(Description description) {
    return description instanceof Detail detail ? detail : new Unknown(description.text());
  }

  /// Text of which nothing is known: it came without a type, or with that of a later release.
  record Unknown(String text) implements Detail {}

  /// Tocsin's own words, which neither name nor count alerts.
  record Note(String text) implements Detail {}

  /// Why a notification was not sent, or what became of a call or message, in words that neither
  /// name nor count alerts.
  record Held(Reason reason, String text) implements Detail {
    /// Whether an event only adds an outcome to a notification that was sent.
    public static boolean isOutcome(Description description) {
      return description instanceof Held held && held.reason == Reason.SENT;
    }
  }

  /// Text that can quote the event's own alerts or silence, or what people wrote about them.
  record Quote(String text) implements Detail {}

  /// Alerts joined a group.
  record Grouped(Instant nextFlush) implements Detail {
    @Override
    public String text() {
      return "next flush " + nextFlush;
    }
  }

  /// An alert that the notification log had as notified began a new incident.
  record Refired(Evidence reason) implements Detail {
    @Override
    public String text() {
      return "a new incident: " + reason.text();
    }
  }

  /// An alert was not refreshed in time.
  record Expired(Instant lastRefresh) implements Detail {
    @Override
    public String text() {
      return "not refreshed since " + lastRefresh;
    }
  }

  /// Other alerts muted the event's alerts.
  ///
  /// @param hasForeign whether there are more sources, which the reader may not see
  record Inhibited(List<Fingerprint> sources, boolean hasForeign) implements Detail {
    @Override
    public String text() {
      return Stream.concat(
              sources.stream().map(Fingerprint::toString),
              hasForeign ? Stream.of(FOREIGN_ALERT) : Stream.empty())
          .collect(Collectors.joining(", ", "by ", ""));
    }
  }

  /// Each of these silences muted all of the event's alerts.
  record Silenced(List<String> ids) implements Detail {
    @Override
    public String text() {
      return "by " + String.join(", ", ids);
    }
  }

  /// A peer holds the lease for the notification.
  record LeaseHeld(String member) implements Detail {
    @Override
    public String text() {
      return "member " + member + " is sending it";
    }
  }

  /// A resolved notification was withheld, because other alerts of its incident still fire.
  record IncidentOpen(int firing) implements Detail {
    /// The text without the count.
    public static final String SUMMARY =
        "the incident stays open; muted or rerouted alerts still firing";

    @Override
    public String text() {
      return SUMMARY + ": " + firing;
    }
  }

  /// No route would have notified an incident from a backlog.
  ///
  /// @param why can name the alerts that inhibited it
  /// @param origin when it fired
  record IncidentSkipped(Reason reason, String why, String origin) implements Detail {
    /// Why an incident was skipped, without the names of what muted it.
    public static String summary(Reason reason) {
      return switch (reason) {
        case ENDED_BEFORE_FLUSH -> "it ended within group_wait";
        case NOT_NEEDED -> "it was notified as it began";
        case INHIBITED -> "at the time, it was inhibited";
        case SILENCED -> "at the time, it was silenced";
        default -> "at the time, it was muted";
      };
    }

    @Override
    public String text() {
      return why + " (" + origin + ")";
    }
  }

  /// An attempt started.
  ///
  /// @param trigger the reason to send
  /// @param why that reason in words, and any problem with the lease; names no alert
  /// @param leaseHolder the peer that holds the lease nevertheless
  record Attempt(Trigger trigger, String why, Optional<String> leaseHolder) implements Detail {
    /// The planner's reasons. Their names are stored.
    public enum Trigger {
      FIRST,
      NEW_ALERTS,
      RESOLVED_ALERTS,
      REPEAT,
      UNKNOWN
    }

    @Override
    public String text() {
      return why + leaseHolder.map(member -> "; lease held by member " + member).orElse("");
    }
  }

  /// A notification was delivered.
  ///
  /// @param reply the provider's, which can quote any alert of the notification
  /// @param shadow whether shadow mode recorded it, so that no receiver was contacted
  /// @param kept empty unless `max_alerts` left alerts out
  /// @param escalation why it was escalated; empty if it was not
  /// @param despite what muted the alerts that were included to close an incident, or empty; can
  ///   name other alerts
  /// @param late how many alerts resolved before delivery
  /// @param templateError empty unless a template failed; can quote any alert of the notification
  record Sent(
      String reply,
      boolean shadow,
      Optional<KeptAlerts> kept,
      String escalation,
      String despite,
      int late,
      String templateError)
      implements Detail {
    /// Stored in place of a reply, so these words must not change.
    private static final String ONLY_LOGGED = "not sent: send_resolved is false";

    /// Whether it only logged a resolution, for an integration without `send_resolved`.
    public boolean isOnlyLogged() {
      return reply.equals(ONLY_LOGGED);
    }

    /// A delivery whose templates worked.
    public Sent(
        String reply,
        boolean shadow,
        Optional<KeptAlerts> kept,
        String escalation,
        String despite,
        int late) {
      this(reply, shadow, kept, escalation, despite, late, "");
    }

    /// A delivery with nothing to add to the reply.
    public Sent(String reply, boolean shadow) {
      this(reply, shadow, Optional.empty(), "", "", 0);
    }

    /// Whether an event is a notification that shadow mode recorded.
    public static boolean isShadow(Description description) {
      return description instanceof Sent sent && sent.shadow;
    }

    /// Whether the payload of a delivery is known to lack an alert.
    public static boolean leftOut(Description description, Fingerprint alert) {
      return description instanceof Sent sent
          && sent.kept.filter(kept -> kept.leftOut(alert)).isPresent();
    }

    /// A copy with another record of what `max_alerts` kept.
    public Sent with(Optional<KeptAlerts> other) {
      return new Sent(reply, shadow, other, escalation, despite, late, templateError);
    }

    @Override
    public String text() {
      return reply
          + kept.map(KeptAlerts::text).orElse("")
          + (escalation.isEmpty() ? "" : "; escalated: " + escalation)
          + (despite.isEmpty() ? "" : "; sent to close the incident, although " + despite)
          + (late == 0 ? "" : "; alerts that resolved before delivery: " + late)
          + (templateError.isEmpty() ? "" : "; a template failed: " + templateError);
    }
  }

  /// The notification log showed a delivery by a peer.
  record SentByPeer(String member, int firing, int resolved) implements Detail {
    @Override
    public String text() {
      return "by member " + member + ": " + firing + " firing, " + resolved + " resolved";
    }
  }

  /// An attempt failed.
  ///
  /// @param text has the provider's reply, which can quote any alert of the notification
  /// @param permanent whether the receiver rejected the notification
  /// @param shadow whether shadow mode put it off, so that no receiver was contacted
  record Failed(String text, boolean permanent, boolean shadow) implements Detail {
    /// Ends the text of an attempt whose outcome is unknown. The stored format has no field for
    /// that, so these words must not change.
    public static final String MAY_HAVE_ARRIVED = "; the receiver may have accepted it";

    private static final String SHADOW = "shadow mode";
    private static final Pattern REJECTED =
        Pattern.compile("^notify retry canceled due to unrecoverable error after \\d+ attempts: ");

    /// Reads an error that is stored only as text, as that of an outbox entry is.
    public static Failed parse(String error) {
      return new Failed(error, REJECTED.matcher(error).find(), isShadow(error));
    }

    static boolean isShadow(String reply) {
      return reply.regionMatches(true, 0, SHADOW, 0, SHADOW.length());
    }

    /// The provider's or the network's part of the text.
    public String cause() {
      return REJECTED.matcher(text).replaceFirst("");
    }

    /// Whether the receiver may have accepted the request, so that a retry may be a duplicate.
    public boolean mayHaveArrived() {
      return text.endsWith(MAY_HAVE_ARRIVED);
    }
  }
}
