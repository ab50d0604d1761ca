package tocsin.server.api.tocsin;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tocsin.alert.Alert;
import tocsin.incident.Acknowledgement;
import tocsin.labels.Fingerprint;

/// Acknowledgements, as the API and pages use them. Methods block.
public interface AckService {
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

  /// Removes an acknowledgement, and returns whether there was one.
  boolean unacknowledge(Fingerprint alert, String by) throws InterruptedException;
}
