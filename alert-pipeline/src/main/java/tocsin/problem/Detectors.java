package tocsin.problem;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs detectors, each at its own pace. One that fails keeps its last result, and is a problem
/// itself. Not thread-safe.
public final class Detectors {
  /// The time between two rounds.
  public static final Duration INTERVAL = Duration.ofSeconds(5);

  private static final Logger LOG = LoggerFactory.getLogger(Detectors.class);
  private static final Problem FAILED =
      Problem.quiet(ProblemKind.CHECK_FAILED, "A health check failed", "See the log.");

  private final Map<Detector, Result> results = new LinkedHashMap<>();

  private record Result(Optional<Instant> at, List<Problem> found) {}

  public Detectors(List<Detector> all) {
    all.forEach(each -> results.put(each, new Result(Optional.empty(), List.of())));
  }

  public List<Problem> find(Instant now) {
    results.replaceAll((detector, last) ->
        last.at()
                .filter(at -> Duration.between(at, now).abs().compareTo(detector.pause()) < 0)
                .isPresent()
            ? last
            : new Result(Optional.of(now), run(detector, last.found(), now)));
    return results.values().stream().flatMap(each -> each.found().stream()).toList();
  }

  private static List<Problem> run(Detector detector, List<Problem> last, Instant now) {
    try {
      return detector.find(now);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return last;
    } catch (Exception e) {
      if (last.contains(FAILED)) {
        return last;
      }
      LOG.atError().setCause(e).log("A health check failed; it will be tried again");
      return Stream.concat(last.stream(), Stream.of(FAILED)).toList();
    }
  }
}
