package tocsin.pipeline;

import java.util.List;
import tocsin.alert.Alert;

/// An alert as the API shows it.
///
/// @param receivers in order of routing, duplicates possible
public record AlertView(Alert alert, AlertStatus status, List<String> receivers) {
  /// Copies the receivers.
  public AlertView {
    receivers = List.copyOf(receivers);
  }
}
