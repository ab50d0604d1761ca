package tocsin.server.responses;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The senders of samples.
public record SourcesResponse(List<Source> sources, List<Problem> problems) {
  public record Source(
      String name,
      Map<String, String> labels,
      String state,
      Optional<Instant> lastSampleAt,
      Optional<Double> delaySeconds,
      int series,
      List<String> ruleFiles) {}

  public record Problem(String kind, Map<String, String> example, String detail) {}
}
