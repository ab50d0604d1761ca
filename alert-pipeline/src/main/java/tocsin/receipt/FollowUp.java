package tocsin.receipt;

import java.time.Duration;
import java.util.Optional;

/// What an integration does about a request after its provider has accepted it.
public interface FollowUp {
  /// The time between two checks of a request. Pushover forbids less; more delays the next step.
  Duration INTERVAL = Duration.ofSeconds(5);

  /// More delays the alerts that follow a call; less calls a person who is still listening.
  Duration CALL_GAP = Duration.ofMinutes(1);

  /// The result of a request about a [Receipt].
  sealed interface Result {}

  /// There is no outcome yet.
  record Pending() implements Result {}

  /// The request failed, and will be repeated.
  ///
  /// @param cause without secrets
  record Failed(String cause) implements Result {}

  /// The outcome is known.
  ///
  /// @param text for the history; it must not quote the message
  record Ended(Receipt.State state, String text) implements Result {}

  /// A message that rings until its recipient or Tocsin stops it.
  interface Alarm extends FollowUp {
    /// Whether the recipient acknowledges the alerts by stopping it. Only then is it polled.
    ///
    /// @param isPersonal whether a person of a schedule has its receiver
    boolean acknowledges(boolean isPersonal);

    /// Stops the ringing. Blocks.
    Result cancel(String id) throws InterruptedException;
  }

  /// For how long an outcome can be expected.
  Duration lifetime();

  /// Asks the provider for the outcome. Blocks.
  Result poll(String id) throws InterruptedException;

  /// Identifies the phone that the integration calls or texts. Groups that wait for one phone share
  /// a request.
  default Optional<String> phone() {
    return Optional.empty();
  }

  /// The least time between two requests to the [#phone].
  default Duration gap() {
    return CALL_GAP;
  }
}
