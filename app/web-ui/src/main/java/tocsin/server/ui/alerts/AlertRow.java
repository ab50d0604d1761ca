package tocsin.server.ui.alerts;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.alert.AlarmText;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.LinkedText;

/// One alert as the templates show it.
///
/// @param description empty if the alert has none, or no other summary
/// @param notes the annotations besides the summary and the description
/// @param source the generator URL; empty unless it is HTTP or HTTPS
public record AlertRow(
    String fingerprint,
    String name,
    String state,
    String severity,
    Ago since,
    List<Chip> chips,
    LinkedText synopsis,
    Optional<LinkedText> description,
    List<Note> notes,
    String source,
    List<Mute> mutes,
    boolean awaitsAck) {
  private static final List<String> SUMMARIES = List.of("summary", "description", "message");

  /// A label that links to the alerts that have it.
  public record Chip(String label, String content, String href) {}

  /// An annotation.
  public record Note(String key, LinkedText content) {}

  /// An acknowledgement, or something that suppresses the alert.
  record Mute(String reason, String cause, String href) {}

  /// Leaves out the `hidden` labels, which the page shows elsewhere.
  public static AlertRow of(
      ListedAlert listed, Snapshot snapshot, AlertQuery query, Set<String> hidden) {
    Alert alert = listed.alert();
    Labels annotations = AlarmText.withoutRepetitions(alert.annotations());
    List<String> texts = SUMMARIES.stream().filter(annotations::has).limit(2).toList();
    return new AlertRow(
        alert.fingerprint().toString(),
        nameOf(listed),
        listed.state().word(),
        listed.severity().style(),
        Ago.of(alert.startsAt(), snapshot.at()),
        chips(
            alert
                .labels()
                .filter(name -> !name.equals(Labels.ALERT_NAME) && !hidden.contains(name)),
            query),
        LinkedText.of(summaryOf(alert)),
        texts.stream().skip(1).findFirst().map(annotations::get).map(LinkedText::of),
        notes(annotations.without(texts)),
        Link.safe(alert.generatorUrl()),
        mutesOf(listed, snapshot),
        listed.awaitsAck());
  }

  boolean hasNotes() {
    return !notes.isEmpty();
  }

  public static List<Chip> chips(Labels labels, AlertQuery query) {
    var chips = new ArrayList<Chip>();
    labels.forEachLabel((name, value) ->
        chips.add(new Chip(name, value, query.withTerm(Matcher.equal(name, value)).href())));
    return chips;
  }

  public static List<Note> notes(Labels annotations) {
    return annotations.toMap().entrySet().stream()
        .map(each -> new Note(each.getKey(), LinkedText.of(each.getValue())))
        .toList();
  }

  static String nameOf(ListedAlert listed) {
    String name = listed.alert().name();
    return name.isEmpty() ? "(no name)" : name;
  }

  static String summaryOf(Alert alert) {
    return alert.annotations().get(summaryKey(alert));
  }

  private static String summaryKey(Alert alert) {
    return SUMMARIES.stream().filter(alert.annotations()::has).findFirst().orElse("");
  }

  private static List<Mute> mutesOf(ListedAlert listed, Snapshot snapshot) {
    var mutes = new ArrayList<Mute>();
    var status = listed.view().status();
    listed
        .ack()
        .ifPresent(ack ->
            mutes.add(
                new Mute(
                    "acknowledged by",
                    ack.by() + (ack.comment().isEmpty() ? "" : ": " + ack.comment()),
                    "")));
    for (String id : status.silencedBy()) {
      mutes.add(
          new Mute("silenced by", snapshot.silenceNames().getOrDefault(id, id), "silences/" + id));
    }
    for (String source : Lists.transform(status.inhibitedBy(), Fingerprint::toString)) {
      mutes.add(
          new Mute(
              "inhibited by",
              snapshot.find(source).map(AlertRow::nameOf).orElse(source),
              "alerts/" + source));
    }
    status
        .mutedBy()
        .forEach(interval -> mutes.add(new Mute("muted by time interval", interval, "")));
    return mutes;
  }
}
