package tocsin.server.ui.editor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import tocsin.server.configs.GroupYaml;
import tocsin.server.configs.YamlPrinter;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlNode.Mapping;
import tocsin.yaml.YamlReader;

/// Puts an expression from the query editor into the text of a group.
final class ExpressionEdit {
  private static final String KEY = "expr";

  private ExpressionEdit() {}

  /// The rules of a text, as far as it can be read.
  static List<Mapping> rules(String text) {
    var ignored = new Problems();
    return YamlReader.read("", text, ignored).stream()
        .flatMap(top -> Fields.of(top, ignored).items("rules").stream())
        .filter(Mapping.class::isInstance)
        .map(Mapping.class::cast)
        .toList();
  }

  /// Replaces the expression of one rule in a valid group. Comments and layout stay, unless the
  /// expression shares its lines with other values, as in flow style.
  static String replace(String text, int rule, String expression) {
    Mapping group = (Mapping) YamlReader.read("", text, new Problems()).orElseThrow();
    var rules = new ArrayList<YamlNode>(rules(text));
    Mapping old = (Mapping) rules.get(rule);
    rules.set(rule, old.with(KEY, new YamlNode.Scalar("", 0, "", expression, false)));
    Map<String, Object> wanted =
        GroupYaml.tree(group.with("rules", new YamlNode.Sequence("", 0, "", rules)));
    String edited =
        inPlace(text, Objects.requireNonNull(old.entries().get(KEY)).line() - 1, expression);
    var problems = new Problems();
    boolean same =
        YamlReader.read("", edited, problems)
            .map(GroupYaml::tree)
            .filter(wanted::equals)
            .isPresent();
    return same && problems.isEmpty() ? edited : YamlPrinter.print(wanted);
  }

  private static String inPlace(String text, int first, String expression) {
    List<String> lines = text.lines().toList();
    int column = first < lines.size() ? lines.get(first).indexOf(KEY) : -1;
    if (column < 0) {
      return text;
    }
    int end = first + 1;
    for (int i = end;
        i < lines.size()
            && (lines.get(i).isBlank() || lines.get(i).startsWith(" ".repeat(column + 1)));
        i++) {
      end = lines.get(i).isBlank() ? end : i + 1;
    }
    String entry = YamlPrinter.print(Map.of(KEY, expression)).indent(column).substring(column);
    return joined(lines.subList(0, first))
        + lines.get(first).substring(0, column)
        + entry
        + joined(lines.subList(end, lines.size()));
  }

  private static String joined(List<String> lines) {
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }
}
