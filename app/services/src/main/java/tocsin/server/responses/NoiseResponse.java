package tocsin.server.responses;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.server.explain.NoiseReport.Count;

/// The noise report.
public record NoiseResponse(
    String summary,
    Instant since,
    Instant until,
    String night,
    boolean complete,
    List<String> warnings,
    int notifications,
    int atNight,
    int unacknowledged,
    Optional<Timing> timeToAcknowledge,
    Optional<Timing> timeToResolve,
    List<Rule> rules,
    List<Count> receivers,
    List<Count> people,
    List<Count> days,
    List<Count> hours,
    List<Flapping> flapping) {
  public record Timing(int count, long medianSeconds, long p90Seconds) {}

  public record Rule(
      String name,
      int notifications,
      int atNight,
      int fired,
      int flaps,
      Optional<Timing> timeToAcknowledge,
      Optional<Timing> timeToResolve,
      List<Count> receivers,
      String replay) {}

  public record Flapping(String fingerprint, Map<String, String> labels, int flaps) {}
}
