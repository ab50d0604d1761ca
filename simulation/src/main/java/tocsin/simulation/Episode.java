package tocsin.simulation;

import tocsin.alert.Alert;
import tocsin.labels.Labels;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// A stretch in which something is wrong, as its sender knows it, and when members acknowledged its
/// beginning and its end.
final class Episode {
    private final String group;
    private final String instance;
    private final Instant start;
    private final Labels labels;
    private Instant end;
    private Optional<Instant> beginHeard = Optional.empty();
    private Optional<Instant> endHeard = Optional.empty();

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

    /// A member acknowledged that it ends then.
    void heard(Instant what, Instant at) {
        if (!what.equals(end)) {
            beginHeard = beginHeard.or(() -> Optional.of(at));
        } else if (isOver()) {
            endHeard = endHeard.or(() -> Optional.of(at));
        } else {
            beginHeard = beginHeard.or(() -> Optional.of(at));
        }
    }

    /// Whether how it stands was acknowledged.
    boolean isHeard() {
        return isOver() ? endHeard.isPresent() : beginHeard.isPresent();
    }

    Labels labels() {
        return labels;
    }

    Instant start() {
        return start;
    }

    Optional<Instant> beginHeard() {
        return beginHeard;
    }

    Optional<Instant> endHeard() {
        return endHeard;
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
