package tocsin.server.responses;

import java.util.List;

/// Whom a receiver would notify of a new alert.
public record StepsResponse(String receiver, boolean discards, List<Step> steps) {
  /// One receiver that is notified. Durations are as in the configuration.
  ///
  /// @param after the time since the alert's first flush
  /// @param every empty unless it is repeated
  /// @param person empty unless a schedule has chosen one
  public record Step(
      String after,
      String every,
      String receiver,
      List<String> integrations,
      String person,
      String reason) {}
}
