package tocsin.notify;

import java.util.List;
import tocsin.labels.Labels;

/// A named set of integrations.
///
/// @param labels for filtering in the API; includes `name`
public record Receiver(String name, Labels labels, List<Integration> integrations) {
  /// Copies the integrations.
  public Receiver {
    integrations = List.copyOf(integrations);
    labels = labels.with("name", name);
  }

  /// A receiver without labels of its own.
  public Receiver(String name, List<Integration> integrations) {
    this(name, Labels.EMPTY, integrations);
  }
}
