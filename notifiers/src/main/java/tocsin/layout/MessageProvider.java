package tocsin.layout;

import java.util.Optional;
import tocsin.integration.ProviderNotifier;
import tocsin.notify.Notifier;

/// A provider that can have the built-in layout.
public interface MessageProvider extends Previewable {
  /// Empty unless it is turned on.
  Optional<Layout> layout();

  /// That of a notifier as the configuration has it.
  static Optional<MessageProvider> of(Notifier notifier) {
    return notifier instanceof ProviderNotifier plain
            && plain.provider() instanceof MessageProvider provider
        ? Optional.of(provider)
        : Optional.empty();
  }
}
