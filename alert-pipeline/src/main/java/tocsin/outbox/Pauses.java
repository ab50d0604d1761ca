package tocsin.outbox;

import tocsin.replica.ReplicatedMap;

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

    Optional<Pause> of(Place place) {
        return map.get(place);
    }

    void write(Place place, Pause pause) {
        map.put(place, pause);
    }
}
