package tocsin.server.http;

import com.codahale.metrics.health.HealthCheck;
import java.util.Optional;
import java.util.function.Supplier;

/// Fails while the member cannot persist writes, so that load balancers prefer its peers.
public final class DurabilityCheck extends HealthCheck {
  private final Supplier<Optional<String>> diskError;

  /// A check that fails while `diskError` returns a message.
  public DurabilityCheck(Supplier<Optional<String>> diskError) {
    this.diskError = diskError;
  }

  @Override
  protected Result check() {
    return diskError
        .get()
        .map(error -> Result.unhealthy("writes are not durable: " + error))
        .orElseGet(Result::healthy);
  }
}
