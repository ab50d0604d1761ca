package tocsin.outbox;

import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;

/// The replicated pauses and outages of destinations. Confined to the loop of its map.
public final class Pauses {
    private final ReplicatedMap<Place, Pause> map;

    /// Wraps the recovered map.
    public Pauses(ReplicatedMap<Place, Pause> map) {
        this.map = map;
    }

    /// Adds a listener for local and replicated changes.
    public void listen(BiConsumer<Place, Pause> listener) {
        map.watch((place, _, after) -> after.ifPresent(pause -> listener.accept(place, pause)));
    }

    /// Visits all entries.
    public void forEach(BiConsumer<Place, Pause> visitor) {
        map.forEach(visitor);
    }

    /// The state of a destination.
    public Optional<Pause> of(Place place) {
        return map.get(place);
    }

    /// Replaces the state of a destination.
    public void write(Place place, Pause pause) {
        map.put(place, pause);
    }

    /// Pauses one target of a templated destination.
    public void pauseTarget(Place place, String target, Instant now, Duration pause) {
        write(place.withTarget(target), new Pause(now, now.plus(pause), false));
    }

    /// The remaining pause of one target, or zero. A pause is ignored if it was written before
    /// `since`, or by a clock that is far ahead.
    public Duration targetPause(Place place, String target, Instant since, Instant now) {
        return of(place.withTarget(target))
                .filter(pause ->
                        pause.at().isAfter(since)
                                && pause.at().isBefore(now.plus(Replication.CLOCKS_APART)))
                .map(pause -> Duration.between(now, pause.end(pause.at())))
                .filter(Duration::isPositive)
                .orElse(Duration.ZERO);
    }
}
