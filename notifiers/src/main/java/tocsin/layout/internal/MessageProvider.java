package tocsin.layout.internal;

import tocsin.integration.Provider;
import tocsin.integration.ProviderNotifier;
import tocsin.integration.Renderer;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;

import java.util.Optional;

/// A provider that can have the built-in layout, and can show a message without sending it.
public interface MessageProvider extends Provider {
    /// Empty unless it is turned on.
    Optional<Layout> layout();

    /// Renders what `send` would send.
    Preview preview(SendRequest request, Renderer render) throws InterruptedException;

    /// That of a notifier as the configuration has it.
    static Optional<MessageProvider> of(Notifier notifier) {
        return notifier instanceof ProviderNotifier plain
                        && plain.provider() instanceof MessageProvider provider
                ? Optional.of(provider)
                : Optional.empty();
    }
}
