package tocsin.layout;

import tocsin.integration.Provider;
import tocsin.integration.Renderer;
import tocsin.notify.SendRequest;

/// A provider that can show a message without sending it.
public interface Previewable extends Provider {
  /// Renders what a reader would get from `send`, without addresses and credentials.
  Preview preview(SendRequest request, Renderer render) throws InterruptedException;
}
