package tocsin.config.alertmanager;

import com.google.re2j.PatternSyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tocsin.config.lint.MatcherLint;
import tocsin.labels.LabelNames;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.YamlNode;

/// The three ways to write matchers: `matchers`, and the older `match` and `match_re`.
final class MatcherFields {
  private final MatcherParser parser;

  MatcherFields(MatcherParser parser) {
    this.parser = parser;
  }

  /// Reads all three kinds of matchers.
  ///
  /// @param prefix `source_`, `target_` or empty
  List<Matcher> read(Fields fields, String prefix) {
    var all = new ArrayList<Matcher>();
    for (YamlNode item : fields.items(prefix + "matchers")) {
      all.addAll(parsed(fields, item));
    }
    String equal = prefix + "match";
    fields
        .textMap(equal)
        .forEach((name, value) -> {
          if (isName(fields, equal, name)) {
            all.add(Matcher.of(MatchType.EQUAL, name, value));
            check(fields, equal, MatchType.EQUAL, name, value);
          }
        });
    String regex = prefix + "match_re";
    fields
        .textMap(regex)
        .forEach((name, value) -> {
          if (isName(fields, regex, name)) {
            add(all, fields, regex, name, value);
            check(fields, regex, MatchType.MATCHES, name, value);
            fields
                .fields(regex)
                .filter(map -> map.node(name).isEmpty())
                .ifPresent(map ->
                    fields
                        .problems()
                        .tolerate(
                            map.node(),
                            Diagnostic.of(
                                "invalid regexp value for \""
                                    + name
                                    + "\": it is null, which matches only alerts without this"
                                    + " label")));
          }
        });
    return all;
  }

  private List<Matcher> parsed(Fields fields, YamlNode item) {
    if (!(item instanceof YamlNode.Scalar scalar)) {
      fields.problems().add(item, "expected a matcher such as team=\"a\"");
      return List.of();
    }
    Optional<String> pasted = MatcherParser.suspiciousCharacter(scalar.text());
    try {
      List<Matcher> matchers = parser.list(scalar.text());
      pasted.ifPresent(cause -> fields.problems().warn(item, cause));
      for (Matcher matcher : matchers) {
        MatcherLint.check(matcher.type(), matcher.name(), matcher.value())
            .ifPresent(mistake -> fields.problems().advise(item, mistake));
      }
      return matchers;
    } catch (IllegalArgumentException e) {
      fields
          .problems()
          .add(item, new Diagnostic(String.valueOf(e.getMessage()), pasted.orElse("")));
      return List.of();
    }
  }

  private static void check(Fields fields, String key, MatchType type, String name, String value) {
    Optional<YamlNode> at = fields.fields(key).flatMap(map -> map.node(name));
    if (at.isPresent()) {
      MatcherParser.suspiciousCharacter(value)
          .ifPresent(cause -> fields.problems().warn(at.get(), cause));
      MatcherLint.check(type, name, value)
          .ifPresent(mistake -> fields.problems().advise(at.get(), mistake));
    }
  }

  /// Warns of the entries in a list of label names that no alert will have.
  static void checkNames(Fields fields, String key, String consequence) {
    if (!(fields.node(key).orElse(null) instanceof YamlNode.Sequence list)) {
      return;
    }
    for (YamlNode item : list.items()) {
      if (item instanceof YamlNode.Scalar name) {
        MatcherLint.checkListedName(name.text(), consequence)
            .ifPresent(mistake -> fields.problems().advise(item, mistake));
      }
    }
  }

  /// Whether labels may have this name.
  boolean accepts(String name) {
    return parser.accepts(name);
  }

  private static boolean isName(Fields fields, String key, String name) {
    boolean legacy = LabelNames.isLegacy(name);
    if (!legacy) {
      fields.problem(key, "invalid label name \"" + name + "\"");
    }
    return legacy;
  }

  /// Upstream keeps the anchors that it adds, and shows them in group keys.
  private static void add(List<Matcher> all, Fields fields, String key, String name, String value) {
    try {
      all.add(Matcher.of(MatchType.MATCHES, name, "^(?:" + value + ")$"));
    } catch (IllegalArgumentException | PatternSyntaxException e) {
      fields.problem(key, "invalid regexp value for \"" + name + "\": " + e.getMessage());
    }
  }
}
