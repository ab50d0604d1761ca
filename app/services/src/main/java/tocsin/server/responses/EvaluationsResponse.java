package tocsin.server.responses;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// The recent evaluations of rule groups. Durations are in seconds.
public record EvaluationsResponse(List<Group> groups) {
  public record Group(
      String name, String file, double interval, List<Iteration> iterations, List<Rule> rules) {}

  public record Iteration(
      Instant due, String member, String outcome, double lateness, double took, int failedRules) {}

  public record Rule(
      String name,
      String type,
      int line,
      String health,
      boolean matchedNothing,
      Optional<Instant> lastFired,
      List<LateAlert> lateAlerts,
      List<Evaluation> evaluations) {}

  public record LateAlert(Map<String, String> labels, String effect, Instant since) {}

  public record Evaluation(
      Instant due,
      Instant started,
      double lateness,
      Optional<Instant> finished,
      Optional<Double> took,
      OptionalLong samplesIn,
      Optional<Integer> seriesOut,
      Optional<String> error,
      @JsonInclude(NON_EMPTY) String skipped) {}
}
