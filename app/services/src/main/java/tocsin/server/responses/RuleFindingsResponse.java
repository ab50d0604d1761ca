package tocsin.server.responses;

import java.time.Instant;
import java.util.List;

/// The rules and files that need attention.
public record RuleFindingsResponse(
    List<Rule> failing,
    List<Rule> matchNothing,
    List<Rule> neverFired,
    List<List<String>> cycles,
    List<Quarantined> quarantined) {
  public record Rule(String rule, String group, String file, int line, String lastError) {}

  public record Quarantined(
      String file, Instant since, boolean lastGoodVersionRuns, String reason) {}
}
