package tocsin.server.explain;

import static tocsin.duration.DurationText.format;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tocsin.rules.RuleSpec;
import tocsin.server.explain.path.Settings;

/// Compares two versions of the rules that have one name.
public final class RuleVersions {
  private RuleVersions() {}

  /// The settings that differ, as in `for from 1m to 5m`; empty if the rules decide alike.
  public static Optional<String> difference(List<RuleSpec> before, List<RuleSpec> after) {
    List<Map<String, String>> old = before.stream().map(RuleVersions::settings).toList();
    List<Map<String, String>> current = after.stream().map(RuleVersions::settings).toList();
    return Settings.difference(firstMissing(old, current), firstMissing(current, old));
  }

  private static Map<String, String> firstMissing(
      List<Map<String, String>> rules, List<Map<String, String>> from) {
    Set<Map<String, String>> known = new HashSet<>(from);
    return rules.stream().filter(each -> !known.contains(each)).findFirst().orElse(Map.of());
  }

  private static Map<String, String> settings(RuleSpec rule) {
    var settings = new LinkedHashMap<String, String>();
    settings.put("expr", rule.expression().strip());
    rule.labels().forEach((name, value) -> settings.put("the label " + name, value));
    if (rule instanceof RuleSpec.Alerting alert) {
      settings.put("for", format(alert.holdFor()));
      settings.put("keep_firing_for", format(alert.keepFiringFor()));
    }
    return settings;
  }
}
