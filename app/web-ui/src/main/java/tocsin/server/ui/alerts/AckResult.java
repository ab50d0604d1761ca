package tocsin.server.ui.alerts;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import tocsin.duration.DurationText;
import tocsin.incident.Acknowledgements;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.server.member.services.AckService;
import tocsin.server.member.services.AckService.Acknowledged;
import tocsin.server.ui.page.Phrases;
import tocsin.server.ui.page.TypedDuration;

/// Acknowledges those of some alerts that nobody has yet, so a colleague's name, comment and expiry
/// stay.
///
/// @param kept the acknowledgements that were there before
public record AckResult(List<Acknowledged> added, List<Acknowledged> kept) {
  /// Concurrent writes share disk syncs and replication round trips.
  static final int CONCURRENCY = 200;

  private static final int MAX_NAMED = 3;

  /// Returns when the changes are durable.
  public static AckResult of(
      AckService acks,
      Optional<Scope> scope,
      List<Fingerprint> alerts,
      AckService.AckRequest requested)
      throws InterruptedException {
    Map<Fingerprint, Acknowledged> held = byAlert(acks, scope);
    held.values().removeIf(each -> each.by().isJoined() && each.by().by().equals(requested.by()));

    return new AckResult(
        alerts.stream()
            .filter(alert -> !held.containsKey(alert))
            .gather(
                Gatherers.mapConcurrent(
                    CONCURRENCY, alert -> acknowledge(acks, alert, requested, scope)))
            .flatMap(Optional::stream)
            .toList(),
        alerts.stream().map(held::get).filter(Objects::nonNull).toList());
  }

  /// The same, and also takes the groups of the alerts.
  public static AckResult taking(
      AckService acks,
      Optional<Scope> scope,
      List<Fingerprint> alerts,
      AckService.AckRequest requested)
      throws InterruptedException {
    AckService.Taken taken = acks.take(scope, alerts, requested);
    return new AckResult(taken.added(), taken.kept());
  }

  AckResult and(AckResult other) {
    return new AckResult(
        Stream.concat(added.stream(), other.added.stream()).toList(),
        Stream.concat(kept.stream(), other.kept.stream()).toList());
  }

  public static Map<Fingerprint, Acknowledged> byAlert(AckService acks, Optional<Scope> scope)
      throws InterruptedException {
    var held = new HashMap<Fingerprint, Acknowledged>();
    acks.acknowledged(scope).forEach(each -> held.put(each.alert().fingerprint(), each));
    return held;
  }

  private static Optional<Acknowledged> acknowledge(
      AckService acks, Fingerprint alert, AckService.AckRequest requested, Optional<Scope> scope) {
    try {
      return acks.acknowledge(scope, alert, requested);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /// Reads the duration of a form; the default if it is empty.
  ///
  /// @throws IllegalArgumentException for the user
  public static Duration duration(String typed) {
    Duration duration = typed.isEmpty() ? Acknowledgements.STANDARD : TypedDuration.parse(typed);
    if (duration.compareTo(Acknowledgements.LONGEST) > 0) {
      throw new IllegalArgumentException(
          "An acknowledgement lasts at most "
              + DurationText.format(Acknowledgements.LONGEST)
              + ". For longer, use a silence.");
    }
    return duration;
  }

  /// Whether none of the alerts is firing.
  public boolean isEmpty() {
    return added.isEmpty() && kept.isEmpty();
  }

  /// Such as `Acknowledged DiskFull until 2027-01-05T10:00:00Z.`
  public String sentence() {
    String done =
        added.isEmpty()
            ? "Nothing was changed."
            : "Acknowledged "
                + names(added.stream().map(each -> each.alert().labels()).toList())
                + " until "
                + Phrases.time(added.getFirst().by().until())
                + ".";
    return done + holders(kept);
  }

  /// A new line for each of the first few.
  static String holders(List<Acknowledged> held) {
    return held.stream()
        .map(each -> "\n" + holder(each))
        .distinct()
        .limit(MAX_NAMED)
        .collect(Collectors.joining());
  }

  /// Who has an alert, until when and with what comment.
  public static String holder(Acknowledged held) {
    String comment = held.by().comment();
    return "%s stays acknowledged by %s until %s%s"
        .formatted(
            held.alert().title(),
            held.by().by(),
            Phrases.time(held.by().until()),
            comment.isEmpty() ? "." : ": " + comment);
  }

  /// Such as `DiskFull` or `3 alerts (DiskFull, NodeDown)`.
  public static String names(List<Labels> alerts) {
    List<String> names =
        alerts.stream().map(each -> each.get(Labels.ALERT_NAME)).distinct().toList();
    String first =
        names.stream()
            .limit(MAX_NAMED)
            .collect(Collectors.joining(", ", "", names.size() > MAX_NAMED ? ", …" : ""));
    return alerts.size() == 1 ? first : Phrases.count(alerts.size(), "alert") + " (" + first + ")";
  }
}
