package tocsin.history.detail;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.history.detail.Detail.Attempt.Trigger;
import tocsin.labels.Fingerprint;
import tocsin.reason.Reason;

/// Reads the sentences of old events for [DetailCodec]. Releases 0.1.0 to 0.3.0 stored no [Detail],
/// so it is recovered from their wording. That wording is fixed: nothing here changes when a
/// message does. What it does not recognise is [Detail.Unknown].
final class ReleasedWording {
  private static final Pattern UNLISTED = Pattern.compile(" \\(and \\d+ more alerts\\)$");
  private static final Pattern GROUPED = Pattern.compile("next flush (\\S+)");
  private static final Pattern EXPIRED = Pattern.compile("not refreshed since (\\S+)");
  private static final Pattern INHIBITED = Pattern.compile("by ([0-9a-f]{16}(?:, [0-9a-f]{16})*+)");
  private static final Pattern SILENCED = Pattern.compile("by ([^\\s,]+(?:, [^\\s,]+)*+)");
  private static final Pattern CLAIMED =
      Pattern.compile("(?s)(.*?)(?:; lease held by member (.*))?");
  private static final Pattern BY_PEER =
      Pattern.compile("by member (.*): (\\d{1,9}) firing, (\\d{1,9}) resolved");
  private static final Pattern DELIVERED =
      Pattern.compile(
          "(?s)(.*?)(?:; max_alerts kept (\\d{1,9}) of (\\d{1,9}) alerts"
              + "(?: \\[kept ([0-9a-f]{16}(?: [0-9a-f]{16})*+)])?)?"
              + "(?:; escalated: (.*?))?"
              + "(?:; sent to close the incident, although (.*?))?"
              + "(?:; alerts that resolved before delivery: (\\d{1,9}))?");
  private static final Pattern LEASE_HELD = Pattern.compile("member (\\S+) is sending it");
  private static final Pattern INCIDENT_OPEN =
      Pattern.compile("the incident stays open; muted or rerouted alerts still firing: (\\d{1,9})");
  private static final Pattern BACKLOG =
      Pattern.compile("(?s)(.*) \\((found in a backlog, fired from \\S+ to \\S+)\\)");
  private static final Pattern DROPPED = Pattern.compile("dropped from the outbox at \\S+");
  private static final Pattern MINORITY =
      Pattern.compile("no majority of members is reachable; will send by \\S+ \\(minority_hold\\)");
  private static final Pattern ROUTINE =
      Pattern.compile(
          String.join(
              "|",
              "no unmuted alert for this receiver",
              "resolved before a firing notification was due",
              "no change since the notification at \\S+",
              "resolved notification sent at \\S+",
              "synchronizing with a peer that may already have sent it",
              "this member is in shadow mode and leaves it to a paging member",
              "waiting for a preceding member to send it"));
  private static final List<String> COALESCED =
      List.of(
          "the alert is firing already",
          "a later incident of the alert came first",
          "an alert limit was reached",
          "the alert fires again, and could wait no longer",
          "too many incidents are queued",
          "the alert has too many incidents");

  private ReleasedWording() {}

  /// The detail of a stored event that has none.
  ///
  /// @param kind as it is stored
  static Detail read(String kind, String stored) {
    String text = stored.endsWith(")") ? UNLISTED.matcher(stored).replaceFirst("") : stored;
    Optional<Detail> detail =
        switch (kind) {
          case "received", "updated", "resolved", "time-muted", "events-lost" ->
              Optional.of(new Detail.Note(text));
          case "refused", "acknowledged", "unacknowledged", "silence" ->
              Optional.of(new Detail.Quote(text));
          case "grouped" -> time(GROUPED, text).map(Detail.Grouped::new);
          case "expired" -> time(EXPIRED, text).map(Detail.Expired::new);
          case "inhibited" ->
              match(
                  INHIBITED,
                  text,
                  found -> new Detail.Inhibited(alerts(found.group(1), ", "), false));
          case "silenced" ->
              match(
                  SILENCED,
                  text,
                  found -> new Detail.Silenced(List.of(found.group(1).split(", ", -1))));
          case "held" -> held(text);
          case "claimed" ->
              match(
                  CLAIMED,
                  text,
                  found -> attempt(found.group(1), Optional.ofNullable(found.group(2))));
          case "delivered" -> match(DELIVERED, text, ReleasedWording::sent);
          case "told-elsewhere" ->
              match(
                  BY_PEER,
                  text,
                  found ->
                      new Detail.SentByPeer(found.group(1), number(found, 2), number(found, 3)));
          case "retried", "failed" -> Optional.of(Detail.Failed.parse(text));
          default -> Optional.empty();
        };
    return detail.orElseGet(() -> new Detail.Unknown(text));
  }

  /// An attempt of a release up to 0.5.0, which stored its reason only in words.
  static Detail attempt(String why, Optional<String> leaseHolder) {
    Trigger trigger =
        switch (why.split("[,;]", 2)[0]) {
          case "first notification" -> Trigger.FIRST;
          case "new alerts added" -> Trigger.NEW_ALERTS;
          case "some alerts resolved", "all alerts resolved" -> Trigger.RESOLVED_ALERTS;
          case "repeat interval elapsed" -> Trigger.REPEAT;
          default -> Trigger.UNKNOWN;
        };
    return new Detail.Attempt(trigger, why, leaseHolder);
  }

  private static Detail sent(Matcher found) {
    List<Fingerprint> listed = found.group(4) == null ? List.of() : alerts(found.group(4), " ");
    return new Detail.Sent(
        found.group(1),
        Detail.Failed.isShadow(found.group(1)),
        found.group(2) == null
            ? Optional.empty()
            : Optional.of(new KeptAlerts(number(found, 2), number(found, 3), listed)),
        found.group(5) == null ? "" : found.group(5),
        found.group(6) == null ? "" : found.group(6),
        found.group(7) == null ? 0 : number(found, 7));
  }

  private static Optional<Detail> held(String text) {
    if (text.equals("the integration was removed from the configuration")) {
      return Optional.of(new Detail.Held(Reason.INTEGRATION_REMOVED, text));
    }
    if (text.startsWith("acknowledged by ")) {
      return Optional.of(new Detail.Quote(text));
    }
    return match(ROUTINE, text, _ -> new Detail.Note(text))
        .or(() -> match(DROPPED, text, _ -> new Detail.Held(Reason.OUTBOX_DROPPED, text)))
        .or(() -> match(MINORITY, text, _ -> new Detail.Held(Reason.MINORITY_HOLD, text)))
        .or(() -> match(LEASE_HELD, text, found -> new Detail.LeaseHeld(found.group(1))))
        .or(() -> match(INCIDENT_OPEN, text, found -> new Detail.IncidentOpen(number(found, 1))))
        .or(() -> match(BACKLOG, text, ReleasedWording::backlog));
  }

  private static Detail backlog(Matcher found) {
    String why = found.group(1);
    if (COALESCED.contains(why)) {
      return new Detail.Note(found.group());
    }
    Reason reason;
    if (why.startsWith("it ended within group_wait")) {
      reason = Reason.ENDED_BEFORE_FLUSH;
    } else if (why.startsWith("at the time, it was inhibited")) {
      reason = Reason.INHIBITED;
    } else if (why.startsWith("at the time, it was silenced")) {
      reason = Reason.SILENCED;
    } else if (why.startsWith("at the time, it was ")) {
      reason = Reason.TIME_MUTED;
    } else {
      return new Detail.Unknown(found.group());
    }
    return new Detail.IncidentSkipped(reason, why, found.group(2));
  }

  private static Optional<Detail> match(
      Pattern pattern, String text, Function<Matcher, Detail> read) {
    return Optional.of(pattern.matcher(text)).filter(Matcher::matches).map(read);
  }

  private static Optional<Instant> time(Pattern pattern, String text) {
    Matcher found = pattern.matcher(text);
    try {
      return found.matches() ? Optional.of(Instant.parse(found.group(1))) : Optional.empty();
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  private static List<Fingerprint> alerts(String list, String separator) {
    return Stream.of(list.split(separator, -1)).map(Fingerprint::parse).toList();
  }

  private static int number(Matcher found, int group) {
    return Integer.parseInt(found.group(group));
  }
}
