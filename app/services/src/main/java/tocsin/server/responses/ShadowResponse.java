package tocsin.server.responses;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How shadow mode's notifications compare with Alertmanager's.
public record ShadowResponse(
    boolean enabled,
    List<String> warnings,
    Map<String, Integer> counts,
    List<Notification> notifications) {
  public record Notification(
      String result,
      Instant at,
      String receiver,
      String groupKey,
      int firing,
      int resolved,
      String exampleAlert,
      Optional<Double> delaySeconds,
      String reason) {}
}
