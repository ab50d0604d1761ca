package tocsin.server.responses;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The health and backlog of an integration.
public record IntegrationResponse(
    String receiver,
    String integration,
    int index,
    boolean sendResolved,
    Optional<Instant> lastSuccess,
    Optional<Failure> lastError,
    long attempts,
    long failuresInARow,
    double lastLatencySeconds,
    int queued,
    int pending,
    int dead,
    double oldestSeconds,
    Optional<Instant> pausedUntil,
    List<Degradation> degradations) {
  public record Failure(Instant at, String reason, String error) {}

  public record Degradation(Instant at, String cause, String error) {}
}
