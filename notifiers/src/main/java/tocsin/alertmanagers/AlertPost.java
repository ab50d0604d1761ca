package tocsin.alertmanagers;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import tocsin.labels.Scope;

/// Sends a request with alerts. Blocks.
@FunctionalInterface
public interface AlertPost {
  /// Returns the response status.
  int send(URI url, byte[] body, Duration timeout) throws IOException, InterruptedException;

  /// Like [#send], for a tenant of a multi-tenant Alertmanager.
  default int sendFor(Scope tenant, URI url, byte[] body, Duration timeout)
      throws IOException, InterruptedException {
    throw new IOException("this sender cannot name a tenant");
  }
}
