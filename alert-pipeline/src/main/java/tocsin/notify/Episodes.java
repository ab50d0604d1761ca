package tocsin.notify;

import tocsin.alert.Alert;
import tocsin.cluster.RendezvousHash;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogKey;
import tocsin.replica.Stamp;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Tells the notification log where an alert's stretch of firing is over of which somebody was
/// told, and of its end was not. Without that, the next one would pass for the same, and nobody
/// would be paged.
///
/// An alert that ends and fires again between two flushes is the same to all, as it is upstream.
record Episodes(Surroundings with, Flush flush, LogKey key) {
    /// By how much the clock of who sends alerts may be ahead.
    private static final Duration UNSURE = Duration.ofMinutes(5);

    /// Nothing is told of the flush, and the group lets go of what has ended. One member writes
    /// that down, and the next one if it does not.
    ///
    /// @param passed what nothing mutes
    void ended(List<Alert> passed, Instant now) {
        if (passed.size() == flush.alerts().size()) {
            return;
        }
        Set<Fingerprint> ended =
                flush.alerts().stream()
                        .filter(alert -> alert.isResolved(now))
                        .map(Alert::fingerprint)
                        .collect(Collectors.toCollection(HashSet::new));
        passed.forEach(alert -> ended.remove(alert.fingerprint()));
        ended.retainAll(with.basis(key).open());
        if (ended.isEmpty()) {
            return;
        }
        if (rank() == 0) {
            letGo(ended);
            return;
        }
        Optional<Stamp> before = with.log().stamp(key);
        with.loop()
                .after(
                        with.peerStep().multipliedBy(rank()),
                        () -> {
                            if (with.log().stamp(key).equals(before)) {
                                letGo(ended);
                            }
                        });
    }

    /// Before a flush is told: what fires since after the log's last word, and that was long ago,
    /// is another episode, whatever became of the end of the one before.
    void begun() {
        with.log()
                .old(key, flush.route().repeatInterval())
                .filter(_ -> rank() == 0)
                .ifPresent(last -> {
                    Instant latest = last.at().plus(UNSURE);
                    Set<Fingerprint> anew =
                            flush.alerts().stream()
                                    .filter(alert -> alert.startsAt().isAfter(latest))
                                    .map(Alert::fingerprint)
                                    .filter(last.standing()::contains)
                                    .collect(Collectors.toSet());
                    if (!anew.isEmpty()) {
                        with.log()
                                .doubt(key, with.basis(key), anew, flush.route().repeatInterval());
                        with.escalations().letGo(key.group(), key.receiver(), anew);
                    }
                });
    }

    private int rank() {
        return RendezvousHash.rank(with.peers().telling(), with.peers().self(), key.group());
    }

    private void letGo(Set<Fingerprint> ended) {
        with.log().letGo(key, with.basis(key), ended, flush.route().repeatInterval());
        with.escalations().letGo(key.group(), key.receiver(), ended);
    }
}
