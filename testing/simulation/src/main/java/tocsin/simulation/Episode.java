package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tocsin.alert.Alert;
import tocsin.labels.Labels;

/// One occurrence of an alert at its source, and when the cluster accepted its start and end.
final class Episode {
  private final String group;
  private final String instance;
  private final Instant start;
  private final Labels labels;
  private Instant end;
  private Optional<Instant> startAccepted = Optional.empty();
  private Optional<Instant> endAccepted = Optional.empty();

  Episode(String group, String instance, Instant start) {
    this.group = group;
    this.instance = instance;
    this.start = start;
    this.labels = Labels.of("alertname", group, "instance", instance);
    this.end = start.plus(Duration.ofDays(1));
  }

  void end(Instant at) {
    end = at;
  }

  Instant endsAt() {
    return end;
  }

  boolean isOver() {
    return end.isBefore(start.plus(Duration.ofDays(1)));
  }

  /// Records that a member accepted the version with the end time `what`.
  void accepted(Instant what, Instant at) {
    if (!what.equals(end)) {
      startAccepted = startAccepted.or(() -> Optional.of(at));
    } else if (isOver()) {
      endAccepted = endAccepted.or(() -> Optional.of(at));
    } else {
      startAccepted = startAccepted.or(() -> Optional.of(at));
    }
  }

  /// Whether a member has accepted the current version.
  boolean isAccepted() {
    return isOver() ? endAccepted.isPresent() : startAccepted.isPresent();
  }

  Labels labels() {
    return labels;
  }

  Instant start() {
    return start;
  }

  Optional<Instant> startAccepted() {
    return startAccepted;
  }

  Optional<Instant> endAccepted() {
    return endAccepted;
  }

  String begins() {
    return "+" + instance + "@" + start;
  }

  String ends() {
    return "-" + instance + "@" + start;
  }

  Alert alert(Instant until, Instant now) {
    return new Alert(labels, Labels.EMPTY, start, until, now, "", false);
  }

  @Override
  public String toString() {
    return group + "/" + instance + "@" + start;
  }
}
