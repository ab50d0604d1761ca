package tocsin.history.detail;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.history.detail.Detail.Attempt.Trigger;
import tocsin.incident.continuity.Continuity.Evidence;
import tocsin.labels.Fingerprint;
import tocsin.reason.Reason;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;

/// Encodes a [Detail] as a number for its type, and then its fields. A number is never reused, and
/// a field that changes what a team may see needs a new one.
///
/// The record already has the event's text, so a type that holds its whole text does not repeat it.
public final class DetailCodec {
  private DetailCodec() {}

  /// Appends a detail.
  public static void encode(Detail detail, FieldWriter into) {
    switch (detail) {
      case Detail.Unknown _ -> into.number(0);
      case Detail.Note _ -> into.number(1);
      case Detail.Held held -> into.number(2).text(held.reason().code());
      case Detail.Quote _ -> into.number(3);
      case Detail.Grouped(var nextFlush) -> into.number(4).instant(nextFlush);
      case Detail.Expired(var lastRefresh) -> into.number(5).instant(lastRefresh);
      case Detail.Inhibited(var sources, var hasForeign) ->
          encode(sources, into.number(6).flag(hasForeign));
      case Detail.Silenced(var ids) -> {
        into.number(7).number(ids.size());
        ids.forEach(into::text);
      }
      case Detail.LeaseHeld(var member) -> into.number(8).text(member);
      case Detail.IncidentOpen(var firing) -> into.number(9).number(firing);
      case Detail.IncidentSkipped(var reason, var why, var origin) ->
          into.number(10).text(reason.code()).text(why).text(origin);
      case Detail.Attempt(var trigger, var why, var holder) -> {
        into.number(11).text(why).flag(holder.isPresent());
        holder.ifPresent(into::text);
        into.text(trigger.name());
      }
      case Detail.Sent sent -> {
        into.number(12).text(sent.reply()).flag(sent.shadow());
        into.flag(sent.kept().isPresent());
        sent.kept()
            .ifPresent(kept -> encode(kept.listed(), into.number(kept.count()).number(kept.all())));
        into.text(sent.escalation()).text(sent.despite()).number(sent.late());
        into.text(sent.templateError());
      }
      case Detail.SentByPeer(var member, var firing, var resolved) ->
          into.number(13).text(member).number(firing).number(resolved);
      case Detail.Failed failed -> into.number(14).flag(failed.permanent()).flag(failed.shadow());
      case Detail.Refired(var reason) -> into.number(15).text(reason.name());
    }
  }

  private static void encode(List<Fingerprint> alerts, FieldWriter into) {
    into.number(alerts.size());
    alerts.forEach(alert -> into.fixed(alert.bits()));
  }

  /// Reads a detail. The type of a later release gives [Detail.Unknown].
  ///
  /// @param text the event's, as its detail gave it
  public static Detail decode(FieldReader fields, String text) {
    return switch ((int) fields.number()) {
      case 1 -> new Detail.Note(text);
      case 2 -> new Detail.Held(reason(fields), text);
      case 3 -> new Detail.Quote(text);
      case 4 -> new Detail.Grouped(fields.instant());
      case 5 -> new Detail.Expired(fields.instant());
      case 6 -> {
        boolean hasForeign = fields.flag();
        yield new Detail.Inhibited(fingerprints(fields), hasForeign);
      }
      case 7 -> {
        var ids = new String[fields.count(1)];
        Arrays.setAll(ids, _ -> fields.text());
        yield new Detail.Silenced(List.of(ids));
      }
      case 8 -> new Detail.LeaseHeld(fields.text());
      case 9 -> new Detail.IncidentOpen((int) fields.number());
      case 10 -> new Detail.IncidentSkipped(reason(fields), fields.text(), fields.text());
      case 11 -> attempt(fields);
      case 12 ->
          new Detail.Sent(
              fields.text(),
              fields.flag(),
              fields.flag() ? Optional.of(kept(fields)) : Optional.empty(),
              fields.text(),
              fields.text(),
              (int) fields.number(),
              fields.hasMore() ? fields.text() : "");
      case 13 -> new Detail.SentByPeer(fields.text(), (int) fields.number(), (int) fields.number());
      case 14 -> new Detail.Failed(text, fields.flag(), fields.flag());
      case 15 -> refired(fields.text(), text);
      default -> new Detail.Unknown(text);
    };
  }

  /// The detail of a stored event that has only a text.
  ///
  /// @param kind as it is stored
  public static Detail decodeText(String kind, String text) {
    return ReleasedWording.read(kind, text);
  }

  private static Detail attempt(FieldReader fields) {
    String why = fields.text();
    Optional<String> holder = fields.flag() ? Optional.of(fields.text()) : Optional.empty();
    if (!fields.hasMore()) {
      return ReleasedWording.attempt(why, holder);
    }
    String name = fields.text();
    Trigger trigger =
        Stream.of(Trigger.values())
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElse(Trigger.UNKNOWN);
    return new Detail.Attempt(trigger, why, holder);
  }

  private static Detail refired(String name, String text) {
    return Stream.of(Evidence.values())
        .filter(each -> each.name().equals(name))
        .<Detail>map(Detail.Refired::new)
        .findFirst()
        .orElseGet(() -> new Detail.Unknown(text));
  }

  private static Reason reason(FieldReader fields) {
    return Reason.of(fields.text()).orElse(Reason.UNKNOWN);
  }

  private static KeptAlerts kept(FieldReader fields) {
    return new KeptAlerts((int) fields.number(), (int) fields.number(), fingerprints(fields));
  }

  private static List<Fingerprint> fingerprints(FieldReader fields) {
    var alerts = new Fingerprint[fields.count(Long.BYTES)];
    Arrays.setAll(alerts, _ -> new Fingerprint(fields.fixed()));
    return List.of(alerts);
  }
}
