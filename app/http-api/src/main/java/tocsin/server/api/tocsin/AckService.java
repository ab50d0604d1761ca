package tocsin.server.api.tocsin;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tocsin.alert.Alert;
import tocsin.incident.Acknowledgement;
import tocsin.incident.Note;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;

/// What responders do to alerts, as the API and pages use them. Methods block.
public interface AckService {
  /// The most characters of a name, a comment or a note.
  int MAX_TEXT = 4_096;

  /// A firing alert and its acknowledgement.
  record Acknowledged(Alert alert, Acknowledgement by) {}

  /// A request to acknowledge.
  ///
  /// @param length the duration, unless the alert resolves first
  record Word(String by, String comment, Duration length) {}

  /// The acknowledged alerts, oldest first.
  List<Acknowledged> acknowledged() throws InterruptedException;

  /// The alert with a fingerprint, if it is firing.
  Optional<Alert> firing(Fingerprint alert) throws InterruptedException;

  /// Acknowledges an alert, and waits until the write is durable. Empty if the alert is not firing.
  Optional<Acknowledged> acknowledge(Fingerprint alert, Word word) throws InterruptedException;

  /// The acknowledgements that a taking has made, and those that were there.
  record Taken(List<Acknowledged> added, List<Acknowledged> kept) {}

  /// Those of some alerts that fire, and the others in their groups.
  List<Fingerprint> withGroups(List<Fingerprint> alerts) throws InterruptedException;

  /// Acknowledges the firing alerts that nobody has, and for a short time those like them that join
  /// their groups.
  Taken take(List<Fingerprint> alerts, Word word) throws InterruptedException;

  /// Adds a note, and waits until it is durable. Empty if none of the alerts is firing.
  ///
  /// @throws IllegalArgumentException if there are too many notes
  Optional<Note> note(List<Fingerprint> alerts, String by, String text) throws InterruptedException;

  /// The notes on firing alerts, oldest first.
  List<Note> notes() throws InterruptedException;

  /// Ends the firing alerts of event senders that pass a test, waits until that is durable, and
  /// returns them.
  List<Alert> resolve(Predicate<Labels> selected, String by) throws InterruptedException;

  /// Removes an acknowledgement, and returns whether there was one.
  boolean unacknowledge(Fingerprint alert, String by) throws InterruptedException;
}
