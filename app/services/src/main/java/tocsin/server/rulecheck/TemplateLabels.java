package tocsin.server.rulecheck;

import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Finds what a template prints of its alert.
final class TemplateLabels {
  private static final Pattern ACTION = Pattern.compile("\\{\\{-?\\s*(.*?)}}", Pattern.DOTALL);
  private static final Pattern LABEL =
      Pattern.compile("(?:\\$labels|(?<![\\w)])\\.Labels)(?:\\.(\\w+)|\\s+\"([^\"]+)\")");
  private static final Pattern TEST =
      Pattern.compile("^(?:else\\s+)?(?:if|with)\\b|(?:^|[(|]\\s*)or\\s");
  private static final Pattern LOOP = Pattern.compile("^(?:range|with)\\b");

  private static final Pattern VALUE = Pattern.compile("(?:\\$value|(?<![\\w)])\\.Value)\\b");
  private static final Pattern DECISION =
      Pattern.compile("^/\\*|:=|(?:^|[\\s(|])(?:if|eq|ne|lt|le|gt|ge)[\\s(]");

  private TemplateLabels() {}

  /// A template that only compares the value, as to choose a severity, does not print it.
  static boolean printsValue(String template) {
    return ACTION
        .matcher(template)
        .results()
        .map(found -> found.group(1))
        .anyMatch(action -> VALUE.matcher(action).find() && !DECISION.matcher(action).find());
  }

  /// Leaves out the labels that the template tests with `if`, `with` or `or`, since it expects them
  /// to be missing at times.
  static Set<String> needed(String template) {
    var printed = new TreeSet<String>();
    var tested = new HashSet<String>();
    boolean dotChanged = false;
    for (String action : ACTION.matcher(template).results().map(found -> found.group(1)).toList()) {
      if (action.startsWith("/*")) {
        continue;
      }
      Set<String> into = TEST.matcher(action).find() ? tested : printed;
      for (MatchResult label : LABEL.matcher(action).results().toList()) {
        // Inside of `range` and `with`, `.Labels` belongs to something else.
        if (!dotChanged || label.group().startsWith("$")) {
          into.add(label.group(1) != null ? label.group(1) : label.group(2));
        }
      }
      dotChanged |= LOOP.matcher(action).find();
    }
    printed.removeAll(tested);
    return printed;
  }
}
