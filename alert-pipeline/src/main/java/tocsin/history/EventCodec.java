package tocsin.history;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import tocsin.history.detail.Detail;
import tocsin.history.detail.DetailCodec;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.metering.RequestMemory;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.NewerVersionException;

/// Encodes events. Version 2 appends [EventData] to the fields of version 1.
///
/// A [Detail] follows the data, after the length of its text. It has no version of its own, because
/// 0.2.0 and 0.3.0 skip records of a newer version, but ignore what follows the fields they know.
final class EventCodec {
  static final int VERSION = 2;

  private EventCodec() {}

  /// Replaces the contents of `into`.
  static void encode(Event event, FieldWriter into) {
    into.restart(VERSION).instant(event.at()).text(event.kind().word());
    into.number(event.alerts().size());
    event.alerts().forEach(alert -> into.fixed(alert.bits()));
    into.labels(event.labels()).text(event.group()).text(event.receiver()).text(event.detail());
    encode(event.data(), into);
    Detail detail = Detail.of(event.description());
    DetailCodec.encode(detail, into.number(detail.text().length()));
  }

  private static void encode(EventData data, FieldWriter into) {
    switch (data) {
      case EventData.Marker.NONE -> into.number(0);
      case EventData.Marker.STANDBY -> into.number(1);
      case EventData.Lifetime(var startsAt, var expiredAt, var fromRule) -> {
        into.number(2).instant(startsAt).flag(expiredAt.isPresent());
        expiredAt.ifPresent(into::instant);
        into.flag(fromRule);
      }
      case EventData.Sent(var firing) -> into.number(3).number(firing);
      case EventData.Failure(var reason, var cause) -> into.number(4).text(reason).text(cause);
      case EventData.Acknowledged(var until) -> into.number(5).instant(until);
      case EventData.SilenceCopy silence -> {
        into.number(6).text(silence.id()).number(silence.matchers().size());
        silence
            .matchers()
            .forEach(
                each -> into.text(each.type().operator()).text(each.name()).text(each.value()));
        into.instant(silence.startsAt()).instant(silence.endsAt()).instant(silence.updatedAt());
      }
    }
  }

  static Event decode(byte[] bytes, Event.Kind kind) {
    var fields = new FieldReader(bytes, VERSION);
    Instant at = fields.instant();
    var _ = fields.text();
    var alerts = new Fingerprint[fields.count(Long.BYTES)];
    Arrays.setAll(alerts, _ -> new Fingerprint(fields.fixed()));
    var pairs = new String[2 * fields.count(2)];
    Arrays.setAll(pairs, _ -> fields.text());
    String group = fields.text();
    String receiver = fields.text();
    String text = fields.text();
    Optional<EventData> data =
        fields.version() < 2 ? Optional.of(EventData.Marker.NONE) : data(fields);
    Detail detail;
    if (data.isEmpty()) {
      detail = new Detail.Unknown(text);
    } else if (fields.hasMore()) {
      String own = text.substring(0, Math.clamp(fields.number(), 0, text.length()));
      detail = DetailCodec.decode(fields, own);
    } else {
      detail = DetailCodec.decodeText(kind.word(), text);
    }
    return new Event(
        at,
        kind,
        List.of(alerts),
        Labels.ofSorted(pairs),
        group,
        receiver,
        text,
        data.orElse(EventData.Marker.NONE),
        detail);
  }

  /// Empty for unknown data, which a newer peer may have written. What follows it is lost.
  private static Optional<EventData> data(FieldReader fields) {
    return Optional.ofNullable(
        switch ((int) fields.number()) {
          case 0 -> EventData.Marker.NONE;
          case 1 -> EventData.Marker.STANDBY;
          case 2 ->
              new EventData.Lifetime(
                  fields.instant(),
                  fields.flag() ? Optional.of(fields.instant()) : Optional.empty(),
                  fields.flag());
          case 3 -> new EventData.Sent((int) fields.number());
          case 4 -> new EventData.Failure(fields.text(), fields.text());
          case 5 -> new EventData.Acknowledged(fields.instant());
          case 6 ->
              new EventData.SilenceCopy(
                  fields.text(),
                  matchers(fields),
                  fields.instant(),
                  fields.instant(),
                  fields.instant());
          default -> null;
        });
  }

  private static List<Matcher> matchers(FieldReader fields) {
    var matchers = new Matcher[fields.count(3)];
    // A search reads any number of silences, and keeps few of them.
    try (var _ = RequestMemory.temporary()) {
      Arrays.setAll(
          matchers, _ -> Matcher.of(MatchType.of(fields.text()), fields.text(), fields.text()));
    }
    return List.of(matchers);
  }

  /// Checks a record in a file of 0.1.0.
  ///
  /// @throws NewerVersionException if its version or kind is unknown
  static void checkVersionOne(byte[] bytes) {
    var fields = new FieldReader(bytes, 1);
    var _ = fields.instant();
    String kind = fields.text();
    if (Event.Kind.named(kind).isEmpty()) {
      throw new NewerVersionException("event kind \"" + kind + "\" is unknown in version 1");
    }
  }
}
