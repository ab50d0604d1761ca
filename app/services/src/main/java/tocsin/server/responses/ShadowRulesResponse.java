package tocsin.server.responses;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.server.shadow.rules.RulesReport.CauseCount;

/// How the rules compare with those of Prometheus or vmalert.
public record ShadowRulesResponse(
    boolean enabled,
    String verdict,
    Optional<Instant> comparedAt,
    List<String> warnings,
    List<String> notes,
    Map<String, Integer> counts,
    List<CauseCount> causes,
    List<Group> groups) {

  public record Group(String file, String name, String mode, String verdict, List<Rule> rules) {}

  public record Rule(
      String name,
      String type,
      String verdict,
      Instant comparedSince,
      Map<String, Integer> counts,
      List<Finding> findings) {}

  public record Finding(
      String subject,
      Map<String, String> labels,
      String result,
      String reason,
      String detail,
      Instant since,
      Optional<Instant> until) {}
}
