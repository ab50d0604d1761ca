package tocsin.server.cli.alert;

import java.util.List;
import java.util.Map;
import tocsin.labels.MatcherText;
import tocsin.server.cli.command.Arguments;
import tocsin.server.cli.command.Globals;

/// Turns a fingerprint, or an alert name and matchers, into request parameters.
final class AlertSelection {
  private AlertSelection() {}

  static List<Map.Entry<String, String>> parameters(List<String> arguments, Globals globals) {
    if (arguments.size() == 1 && arguments.getFirst().matches("[0-9a-fA-F]{16}")) {
      return List.of(Map.entry("fingerprint", arguments.getFirst()));
    }
    return Arguments.matchers(arguments, globals).stream()
        .map(matcher -> Map.entry("filter", MatcherText.of(matcher)))
        .toList();
  }
}
