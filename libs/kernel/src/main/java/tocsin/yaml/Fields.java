package tocsin.yaml;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import tocsin.duration.DurationText;
import tocsin.text.Spelling;
import tocsin.yaml.Lookups.Shape;
import tocsin.yaml.YamlNode.Mapping;
import tocsin.yaml.YamlNode.Scalar;
import tocsin.yaml.YamlNode.Sequence;

/// Reads the fields of a YAML mapping. `done` reports the keys that were never read, which catches
/// typos. A value of the wrong type is reported, and reads as absent.
public final class Fields {
  private final Mapping mapping;
  private final Problems problems;
  private final Set<String> known = new LinkedHashSet<>();
  private final Map<String, String> successors = new HashMap<>(0);

  private Fields(Mapping mapping, Problems problems) {
    this.mapping = mapping;
    this.problems = problems;
  }

  /// Returns a node's fields. If it is not a mapping, that is reported and the result is empty.
  public static Fields of(YamlNode node, Problems problems) {
    return switch (node) {
      case Mapping mapping -> new Fields(mapping, problems);
      case Scalar scalar when scalar.isNull() -> new Fields(empty(node), problems);
      case Scalar _, Sequence _ -> {
        problems.add(node, "expected a mapping, found " + node.kind());
        yield new Fields(empty(node), problems);
      }
    };
  }

  private static Mapping empty(YamlNode at) {
    return new Mapping(at.file(), at.line(), at.path(), new LinkedHashMap<>());
  }

  /// The mapping, as a location for problems.
  public YamlNode node() {
    return mapping;
  }

  /// The collected problems.
  public Problems problems() {
    return problems;
  }

  /// Whether a key is present, even with a null value.
  public boolean has(String key) {
    var _ = node(key, Shape.PRESENT);
    return mapping.entries().containsKey(key);
  }

  /// The node of a key, if there is one that is not null.
  public Optional<YamlNode> node(String key) {
    return node(key, Shape.ANY);
  }

  private Optional<YamlNode> node(String key, Shape shape) {
    known.add(key);
    problems.lookups().read(mapping.path(), key, shape);
    return mapping.find(key).filter(node -> !(node instanceof Scalar scalar && scalar.isNull()));
  }

  /// A single value as written. `""` between quotes is present and empty.
  public Optional<String> text(String key) {
    return node(key, Shape.TEXT).flatMap(this::scalar).map(Scalar::text);
  }

  /// A single value, or `otherwise`.
  public String text(String key, String otherwise) {
    return text(key).orElse(otherwise);
  }

  private Optional<Scalar> scalar(YamlNode node) {
    if (node instanceof Scalar scalar) {
      return Optional.of(scalar);
    }
    problems.add(node, "expected a single value, found " + node.kind());
    return Optional.empty();
  }

  /// Parses a scalar, and reports the parser's exception as a problem.
  public <T> Optional<T> parsed(String key, Function<String, T> parse) {
    return parsed(key, parse, Shape.TEXT);
  }

  private <T> Optional<T> parsed(String key, Function<String, T> parse, Shape shape) {
    return node(key, shape).flatMap(this::scalar).flatMap(scalar -> parsed(scalar, parse));
  }

  private <T> Optional<T> parsed(Scalar scalar, Function<String, T> parse) {
    try {
      return Optional.of(parse.apply(scalar.text()));
    } catch (IllegalArgumentException e) {
      problems.add(scalar, Quotable.message(String.valueOf(e.getMessage()), scalar.text()));
      return Optional.empty();
    }
  }

  /// A duration such as `1h30m`.
  public Optional<Duration> duration(String key) {
    return parsed(key, Fields::parseDuration, Shape.DURATION);
  }

  private static Duration parseDuration(String text) {
    try {
      return DurationText.parse(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          e.getMessage() + ", expected one such as 30s, 5m or 1h30m", e);
    }
  }

  /// A boolean, in any spelling of YAML 1.1.
  public Optional<Boolean> bool(String key) {
    return parsed(key, Fields::parseBool, Shape.BOOLEAN);
  }

  private static boolean parseBool(String text) {
    return switch (text) {
      case "true", "True", "TRUE", "yes", "Yes", "YES", "on", "On", "ON", "y", "Y" -> true;
      case "false", "False", "FALSE", "no", "No", "NO", "off", "Off", "OFF", "n", "N" -> false;
      default ->
          throw new IllegalArgumentException("expected true or false, found \"" + text + "\"");
    };
  }

  /// A whole number, in any notation of YAML 1.1. Helm writes large ones with an exponent.
  public Optional<Long> integer(String key) {
    return parsed(key, Fields::parseInteger, Shape.INTEGER);
  }

  private static long parseInteger(String text) {
    String digits = text.replace("_", "").toLowerCase(Locale.ROOT);
    try {
      if (digits.matches("[+-]?0b[01]+")) {
        return Long.parseLong(digits.replace("0b", ""), 2);
      }
      if (digits.matches("[+-]?(0o?[0-7]+|(0x|#)[0-9a-f]+)")) {
        return Long.decode(digits.replace("o", ""));
      }
      return new BigDecimal(digits).longValueExact();
    } catch (NumberFormatException | ArithmeticException e) {
      throw new IllegalArgumentException("expected a whole number, found \"" + text + "\"", e);
    }
  }

  /// The items of a list; none when the key is absent.
  public List<YamlNode> items(String key) {
    return node(key, Shape.LIST).map(this::items).orElse(List.of());
  }

  private List<YamlNode> items(YamlNode node) {
    if (node instanceof Sequence sequence) {
      return sequence.items();
    }
    problems.add(node, "expected a list, found " + node.kind());
    return List.of();
  }

  /// A list of single values.
  public List<String> texts(String key) {
    var texts = new ArrayList<String>();
    for (YamlNode item : node(key, Shape.TEXTS).map(this::items).orElse(List.of())) {
      scalar(item).map(Scalar::text).ifPresent(texts::add);
    }
    return List.copyOf(texts);
  }

  /// A mapping of names to single values, in the order written.
  public SequencedMap<String, String> textMap(String key) {
    var map = new LinkedHashMap<String, String>();
    node(key, Shape.TEXT_MAP)
        .ifPresent(node -> {
          Fields fields = of(node, problems);
          fields.keys().forEach(name -> map.put(name, fields.text(name, "")));
        });
    return map;
  }

  /// The fields of a nested mapping, if present.
  public Optional<Fields> fields(String key) {
    return node(key, Shape.MAPPING).map(node -> of(node, problems));
  }

  /// All keys in the order written.
  public Set<String> keys() {
    problems.lookups().listed(mapping.path());
    return mapping.entries().keySet();
  }

  /// Adds a problem at a key's value, or at the mapping when the key is absent.
  public void problem(String key, String message) {
    problem(key, Diagnostic.of(message));
  }

  public void problem(String key, Diagnostic diagnostic) {
    YamlNode at = mapping.find(key).orElse(mapping);
    problems.add(
        at,
        at.isNull() && Quotable.isJoined(key)
            ? diagnostic.rewritten(text -> text.replace(key, Quotable.key(key, false)))
            : diagnostic);
  }

  /// Accepts a key that has no effect, and warns if it is set to anything but `false`.
  public void ignored(String key, String reason) {
    if (node(key).isPresent() && !Set.of("", "false").contains(text(key, ""))) {
      withoutEffect(reason, key);
    }
  }

  /// Warns of each of these keys that has a value of any type.
  public void withoutEffect(String reason, String... keys) {
    for (String key : keys) {
      node(key)
          .filter(Fields::hasValue)
          .ifPresent(at -> problems.warn(at, "has no effect: " + reason));
    }
  }

  private static boolean hasValue(YamlNode node) {
    return switch (node) {
      case Scalar scalar -> !scalar.text().isEmpty();
      case Sequence list -> !list.items().isEmpty();
      case Mapping map -> !map.entries().isEmpty();
    };
  }

  /// Reports every key that was not read. `what` names the section, such as `route`.
  public void done(String what) {
    problems.lookups().closed(mapping.path());
    mapping
        .entries()
        .forEach((key, entry) -> {
          if (!known.contains(key)) {
            problems.add(unknown(key, entry, what));
          }
        });
  }

  private Problems.Problem unknown(String key, YamlNode.Entry entry, String what) {
    YamlNode value = entry.value();
    if (successors.containsKey(key)) {
      return new Problems.Problem(
          value.file(), entry.line(), value.path(), "has been renamed to " + successors.get(key));
    }
    String shown = Quotable.unknownKey(key, !value.isNull());
    String path = shown.equals(key) ? value.path() : mapping.path();
    String hint =
        known.stream()
                .anyMatch(name ->
                    key.startsWith(name + ":")
                        || key.startsWith(name + "=")
                        || key.startsWith(name + " "))
            ? "write a colon and a space between a key and its value"
            : Spelling.nearest(key, known).map(near -> "did you mean \"" + near + "\"?").orElse("");
    return new Problems.Problem(
        value.file(),
        entry.line(),
        path,
        new Diagnostic("unknown field \"" + shown + "\" in " + what, hint));
  }

  /// Makes [#done] name the successor of a key that no longer exists.
  public void renamed(String old, String current) {
    successors.put(old, current);
  }
}
