package tocsin.server.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherText;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.routing.Route;
import tocsin.server.migration.ImportedEntry;
import tocsin.silence.Silence;
import tocsin.version.Version;

/// The payloads of events, with the field names and numbers of Alertmanager's schema.
final class EventPayloads {
  private EventPayloads() {}

  static ProtoMessage startup() {
    return new ProtoMessage()
        .string(1, "version", Version.ALERTMANAGER)
        .string(2, "buildContext", "tocsin " + Version.TOCSIN);
  }

  static ProtoMessage created(Alert alert, Instant now) {
    return new ProtoMessage().message(1, "alert", alert(alert, now));
  }

  static ProtoMessage inGroup(Alert alert, Route route, Labels labels, Instant now) {
    return new ProtoMessage()
        .message(1, "alert", grouped(alert, now))
        .message(
            2,
            "groupInfo",
            group(route.groupKey(labels), labels, route.receiver(), route.matchers()));
  }

  /// A delivered notification. Digests and test messages have no route.
  static ProtoMessage notification(
      Notification sent, Integration integration, Optional<Route> route) {
    List<Alert> alerts = sent.alerts();
    var event =
        new ProtoMessage()
            .messages(1, "alerts", alerts.stream().map(alert -> grouped(alert, sent.now())))
            .messages(
                2,
                "firingAlerts",
                alerts.stream()
                    .filter(alert -> !alert.isResolved(sent.now()))
                    .map(EventPayloads::reference))
            .messages(
                3,
                "resolvedAlerts",
                alerts.stream()
                    .filter(alert -> alert.isResolved(sent.now()))
                    .map(EventPayloads::reference))
            .message(
                5,
                "groupInfo",
                group(
                    sent.groupKey(),
                    sent.groupLabels(),
                    sent.receiver(),
                    route.map(Route::matchers).orElse(List.of())));
    route.ifPresent(found -> event.duration(6, "repeatInterval", found.repeatInterval()));
    return withReason(event, sent.reason())
        .message(
            9,
            "integration",
            new ProtoMessage()
                .string(1, "name", integration.name())
                .uint64(2, "index", integration.index()));
  }

  private static ProtoMessage withReason(ProtoMessage event, String reason) {
    return switch (reason) {
      case "first notification" ->
          event.constant(7, "reason", 1, "NOTIFY_REASON_FIRST_NOTIFICATION");
      case "new alerts added" ->
          event.constant(7, "reason", 2, "NOTIFY_REASON_NEW_ALERTS_IN_GROUP");
      case "some alerts resolved" ->
          event.constant(7, "reason", 3, "NOTIFY_REASON_NEW_RESOLVED_ALERTS");
      case "all alerts resolved" ->
          event.constant(7, "reason", 4, "NOTIFY_REASON_ALL_ALERTS_RESOLVED");
      case "repeat interval elapsed" ->
          event.constant(7, "reason", 5, "NOTIFY_REASON_REPEAT_INTERVAL_ELAPSED");
      default -> event;
    };
  }

  static ProtoMessage silence(Silence silence) {
    var fields =
        new ProtoMessage()
            .string(1, "id", silence.id())
            .messages(2, "matchers", matchers(silence.matchers()));
    if (!silence.annotations().isEmpty()) {
      fields.message(3, "annotations", labels(Labels.of(silence.annotations())));
    }
    fields
        .timestamp(4, "startsAt", silence.startsAt())
        .timestamp(5, "endsAt", silence.endsAt())
        .timestamp(6, "updatedAt", silence.updatedAt())
        .string(7, "createdBy", silence.createdBy())
        .string(8, "comment", silence.comment())
        .messages(
            9,
            "matcherSets",
            Stream.of(new ProtoMessage().messages(1, "matchers", matchers(silence.matchers()))));
    return new ProtoMessage().message(1, "silence", fields);
  }

  static ProtoMessage silenced(Labels target, Silence silence) {
    return silence(silence).message(2, "mutedAlert", muted(target));
  }

  static ProtoMessage inhibited(Labels target, Labels source, List<InhibitRule> rules) {
    Stream<ProtoMessage> matching =
        rules.stream()
            .filter(rule ->
                rule.isTarget(target)
                    && rule.isSource(source)
                    && rule.reaches(source, target)
                    && rule.common(target).equals(rule.common(source)))
            .limit(1)
            .map(EventPayloads::rule);
    return new ProtoMessage()
        .messages(1, "inhibitRules", matching)
        .message(2, "mutedAlert", muted(target))
        .addUint64(3, "inhibitingFingerprints", source.fingerprintBits());
  }

  private static ProtoMessage rule(InhibitRule rule) {
    return new ProtoMessage()
        .messages(1, "sourceMatchers", matchers(rule.source()))
        .messages(2, "targetMatchers", matchers(rule.target()))
        .strings(3, "equalLabels", rule.equal())
        .string(4, "name", rule.name());
  }

  private static ProtoMessage muted(Labels labels) {
    return new ProtoMessage()
        .message(1, "labels", labels(labels))
        .uint64(2, "fingerprint", labels.fingerprintBits());
  }

  private static ProtoMessage alert(Alert alert, Instant now) {
    return new ProtoMessage()
        .uint64(1, "fingerprint", alert.labels().fingerprintBits())
        .string(2, "name", alert.name())
        .message(3, "labels", labels(alert.labels()))
        .message(4, "annotations", labels(alert.annotations()))
        .timestamp(5, "startsAt", alert.startsAt())
        .timestamp(6, "endsAt", alert.endsAt())
        .bool(7, "resolved", alert.isResolved(now));
  }

  private static ProtoMessage grouped(Alert alert, Instant now) {
    return reference(alert).message(2, "details", alert(alert, now));
  }

  /// Refers to an alert by the hash of Alertmanager's notification log.
  private static ProtoMessage reference(Alert alert) {
    return new ProtoMessage().uint64(1, "hash", ImportedEntry.hash(alert.labels()));
  }

  private static ProtoMessage group(
      String key, Labels labels, String receiver, List<Matcher> matchers) {
    return new ProtoMessage()
        .string(1, "groupKey", key)
        .message(2, "groupLabels", labels(labels))
        .string(3, "groupId", Hashing.sha256().hashString(key, UTF_8).toString())
        .string(4, "receiverName", receiver)
        .messages(5, "matchers", matchers(matchers));
  }

  private static ProtoMessage labels(Labels labels) {
    return new ProtoMessage()
        .messages(
            1,
            "labels",
            IntStream.range(0, labels.size())
                .mapToObj(i ->
                    new ProtoMessage()
                        .string(1, "key", labels.name(i))
                        .string(2, "value", labels.value(i))));
  }

  private static Stream<ProtoMessage> matchers(List<Matcher> matchers) {
    return matchers.stream()
        .map(matcher ->
            ofType(matcher.type())
                .string(2, "name", matcher.name())
                .string(3, "pattern", matcher.value())
                .string(4, "rendered", MatcherText.of(matcher)));
  }

  private static ProtoMessage ofType(MatchType type) {
    var matcher = new ProtoMessage();
    return switch (type) {
      case EQUAL -> matcher.constant(1, "type", 1, "TYPE_EQUAL");
      case MATCHES -> matcher.constant(1, "type", 2, "TYPE_REGEXP");
      case NOT_EQUAL -> matcher.constant(1, "type", 3, "TYPE_NOT_EQUAL");
      case NOT_MATCHES -> matcher.constant(1, "type", 4, "TYPE_NOT_REGEXP");
    };
  }
}
