package tocsin.rules.state;

import java.time.Instant;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.rules.AlertState;

/// An alert that a rule's next result may continue.
///
/// @param result the labels of its last result
/// @param state empty unless it is pending or firing
/// @param sentUntil the end of the last incident that its receivers got: [Instant#MAX] while that
///   is open, and [Instant#MIN] if there is none
public record KnownAlert(
    Labels labels, Labels result, Optional<AlertState> state, Instant sentUntil) {
  public KnownAlert {
    state = state.filter(known -> !(known instanceof AlertState.Resolved));
  }
}
