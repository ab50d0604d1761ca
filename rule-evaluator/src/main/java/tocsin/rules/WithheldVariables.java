package tocsin.rules;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.yaml.YamlNode;

/// The variables of a rule file whose values it does not get. A reference such as `%{NAME}` is not
/// valid YAML everywhere, so the text has a plain word in place of each.
///
/// @param names the name of the variable for each word
public record WithheldVariables(Map<String, String> names) {
  /// A file without such variables.
  public static final WithheldVariables NONE = new WithheldVariables(Map.of());

  private static final Pattern WORD = Pattern.compile("tocsinWithheldVariable\\d++_");

  /// The keys whose values can be any text.
  private static final Set<String> TEXTS = Set.of("name", "alert", "expr");

  private static final Set<String> TEXT_MAPS = Set.of("labels", "annotations");

  /// The keys in which a variable does not make the group or rule fail that has them.
  private static final Set<String> HARMLESS = Set.of("name", "rules", "annotations");

  /// Copies the map.
  public WithheldVariables {
    names = Map.copyOf(names);
  }

  /// The word for the variable with a number.
  public static String word(int number) {
    return "tocsinWithheldVariable" + number + "_";
  }

  /// The error of a group or rule that cannot work without one of the variables.
  Optional<String> failure(YamlNode item) {
    if (names.isEmpty() || !(item instanceof YamlNode.Mapping mapping)) {
      return Optional.empty();
    }
    return mapping.entries().entrySet().stream()
        .filter(entry -> !HARMLESS.contains(entry.getKey()))
        .flatMap(entry -> in(entry.getKey(), entry.getValue()))
        .findFirst()
        .map(name ->
            "%{"
                + name
                + "} is not expanded, because rule_variables in tocsin.yml does not"
                + " list it");
  }

  /// A group or rule with the references in its texts, and without the other keys that have one.
  YamlNode readable(YamlNode item) {
    if (names.isEmpty() || !(item instanceof YamlNode.Mapping mapping)) {
      return item;
    }
    var entries = new LinkedHashMap<String, YamlNode.Entry>();
    mapping
        .entries()
        .forEach((key, entry) -> {
          YamlNode value = entry.value();
          if (key.equals("rules") || in(key, entry).findAny().isEmpty()) {
            entries.put(key, entry);
          } else if (key.equals("record")) {
            // The name of a series has no braces.
            entries.put(key, new YamlNode.Entry(entry.line(), replaced(value, name -> name)));
          } else if (TEXTS.contains(key)
              || (TEXT_MAPS.contains(key) && value instanceof YamlNode.Mapping)) {
            entries.put(
                key, new YamlNode.Entry(entry.line(), replaced(value, name -> "%{" + name + "}")));
          }
        });
    return new YamlNode.Mapping(item.file(), item.line(), item.path(), entries);
  }

  /// Whether a text of a [#readable] item has one of the references.
  boolean occurIn(String text) {
    return names.values().stream().anyMatch(name -> text.contains("%{" + name + "}"));
  }

  private YamlNode replaced(YamlNode node, UnaryOperator<String> replacement) {
    if (!(node instanceof YamlNode.Mapping mapping)) {
      return node.mapScalars(scalar -> scalar.withText(replaced(scalar.text(), replacement)));
    }
    var entries = new LinkedHashMap<String, YamlNode.Entry>();
    mapping
        .entries()
        .forEach((key, entry) ->
            entries.put(
                replaced(key, replacement),
                new YamlNode.Entry(entry.line(), replaced(entry.value(), replacement))));
    return new YamlNode.Mapping(node.file(), node.line(), node.path(), entries);
  }

  private String replaced(String text, UnaryOperator<String> replacement) {
    return WORD.matcher(text)
        .replaceAll(word -> {
          String name = names.get(word.group());
          return Matcher.quoteReplacement(name == null ? word.group() : replacement.apply(name));
        });
  }

  private Stream<String> in(String key, YamlNode.Entry entry) {
    return Stream.concat(in(key), in(entry.value()));
  }

  private Stream<String> in(YamlNode node) {
    return switch (node) {
      case YamlNode.Scalar scalar -> in(scalar.text());
      case YamlNode.Sequence list -> list.items().stream().flatMap(this::in);
      case YamlNode.Mapping mapping ->
          mapping.entries().entrySet().stream()
              .flatMap(entry -> in(entry.getKey(), entry.getValue()));
    };
  }

  private Stream<String> in(String text) {
    return WORD.matcher(text)
        .results()
        .map(MatchResult::group)
        .flatMap(word -> Stream.ofNullable(names.get(word)));
  }
}
