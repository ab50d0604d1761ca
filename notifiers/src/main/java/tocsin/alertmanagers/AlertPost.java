package tocsin.alertmanagers;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;

/// Sends a request with alerts. Blocks.
@FunctionalInterface
public interface AlertPost {
    /// Returns the response status.
    int send(URI url, byte[] body, Duration timeout) throws IOException, InterruptedException;
}
