package tocsin.pipeline.internal;

import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.pipeline.internal.HoldSchema.Hold;
import tocsin.replica.ReplicatedMap;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/// The alerts of rules that are stored as firing only because their resolution is held. Such an
/// alert inhibits nothing, and goes to no receiver that has not got it yet, so a wrong guess about
/// late samples neither hides nor adds a page. Confined to the pipeline's loop.
public final class Holds {
    /// Rules repeat a hold with each refresh. One that a member of an earlier release has ended
    /// lapses after this time.
    static final Duration VALIDITY = Duration.ofMinutes(5);

    private final ReplicatedMap<Fingerprint, Hold> map;
    private final InstantSource clock;

    public Holds(ReplicatedMap<Fingerprint, Hold> map, InstantSource clock) {
        this.map = map;
        this.clock = clock;
    }

    /// Holds an alert, given with the end that it would get.
    void hold(Alert ended) {
        var _ =
                map.put(
                        ended.fingerprint(),
                        new Hold(Optional.of(ended.endsAt()), ended.updatedAt(), clock.instant()));
    }

    /// Ends the hold of an alert if this is a later version that fires.
    public void observe(Alert raised) {
        if (!raised.isResolved(raised.updatedAt())
                && of(raised)
                        .filter(hold ->
                                hold.end().isPresent()
                                        && hold.updatedAt().isBefore(raised.updatedAt()))
                        .isPresent()) {
            var _ =
                    map.put(
                            raised.fingerprint(),
                            new Hold(Optional.empty(), raised.updatedAt(), clock.instant()));
        }
    }

    /// Calls the listener on every member when an alert fires again during its hold.
    public void onResumed(Consumer<Fingerprint> listener) {
        map.watch((alert, before, after) -> {
            if (before.flatMap(Hold::end).isPresent()
                    && after.filter(hold -> hold.end().isEmpty()).isPresent()) {
                listener.accept(alert);
            }
        });
    }

    /// The end that a stored alert would get, if it is held.
    public Optional<Instant> endOf(Alert stored) {
        return of(stored)
                .filter(hold -> hold.writtenAt().plus(VALIDITY).isAfter(clock.instant()))
                .flatMap(Hold::end)
                .filter(end ->
                        !stored.startsAt().isAfter(end) && !stored.isResolved(clock.instant()));
    }

    public boolean isHeld(Alert stored) {
        return endOf(stored).isPresent();
    }

    private Optional<Hold> of(Alert alert) {
        return map.size() == 0 ? Optional.empty() : map.get(alert.fingerprint());
    }
}
