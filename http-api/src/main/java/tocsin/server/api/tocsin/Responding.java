package tocsin.server.api.tocsin;

import tocsin.alert.Alert;
import tocsin.incident.Acknowledgement;
import tocsin.labels.Fingerprint;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// What is asked and said by those who respond to alerts. Methods block until there is an answer.
public interface Responding {
    /// An alert that fires, and who looks after it.
    record Acknowledged(Alert alert, Acknowledgement by) {}

    /// Somebody's word.
    ///
    /// @param length how long it holds, if the alert does not end before
    record Word(String by, String comment, Duration length) {}

    /// The alerts that somebody looks after, the longest ago first.
    List<Acknowledged> acknowledged() throws InterruptedException;

    /// Acknowledges an alert. Done when this returns: on disk, and at one more member when there is
    /// one. Empty when no alert of this fingerprint fires.
    Optional<Acknowledged> acknowledge(Fingerprint alert, Word word) throws InterruptedException;

    /// Takes an acknowledgement back; whether anybody had acknowledged it.
    boolean unacknowledge(Fingerprint alert, String by) throws InterruptedException;
}
