package tocsin.yaml;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A YAML node with its location, for error messages.
public sealed interface YamlNode {
  /// The file as the user named it.
  String file();

  /// The line, starting at 1.
  int line();

  /// The dotted path from the top: `route.routes[0].matchers`; empty at the top.
  String path();

  /// The type of node, for messages.
  String kind();

  /// Whether this is YAML's null.
  default boolean isNull() {
    return false;
  }

  /// The line of the node with a path, or of the nearest one above it.
  default int lineOf(String other) {
    Stream<YamlNode> children =
        switch (this) {
          case Scalar _ -> Stream.empty();
          case Sequence list -> list.items().stream();
          case Mapping mapping -> mapping.entries().values().stream().map(Entry::value);
        };
    return children
        .filter(child ->
            (other + ".").replace('[', '.').startsWith((child.path() + ".").replace('[', '.')))
        .findFirst()
        .map(child -> child.lineOf(other))
        .orElse(line());
  }

  /// A copy in which every scalar value is transformed. Keys are unchanged.
  default YamlNode mapScalars(UnaryOperator<Scalar> change) {
    return switch (this) {
      case Scalar scalar -> change.apply(scalar);
      case Sequence list ->
          new Sequence(
              file(),
              line(),
              path(),
              list.items().stream().map(item -> item.mapScalars(change)).toList());
      case Mapping mapping -> {
        var entries = new LinkedHashMap<>(mapping.entries());
        entries.replaceAll((_, entry) -> new Entry(entry.line(), entry.value().mapScalars(change)));
        yield new Mapping(file(), line(), path(), entries);
      }
    };
  }

  /// A scalar. `plain` means that it was unquoted, so `yes` and `null` have their special meanings.
  record Scalar(String file, int line, String path, String text, boolean plain)
      implements YamlNode {
    @Override
    public String kind() {
      return "a single value";
    }

    /// A quoted scalar at the same location.
    public Scalar withText(String other) {
      return new Scalar(file, line, path, other, false);
    }

    /// Whether it is unquoted and empty, `~` or `null`.
    @Override
    public boolean isNull() {
      return plain
          && (text.isEmpty() || text.equals("~") || List.of("null", "Null", "NULL").contains(text));
    }
  }

  /// A list.
  record Sequence(String file, int line, String path, List<YamlNode> items) implements YamlNode {
    /// Copies the items.
    public Sequence {
      items = List.copyOf(items);
    }

    @Override
    public String kind() {
      return "a list";
    }
  }

  /// Keys and values in the order written.
  record Mapping(String file, int line, String path, SequencedMap<String, Entry> entries)
      implements YamlNode {
    @Override
    public String kind() {
      return "a mapping";
    }

    /// A copy with a key added or replaced.
    public Mapping with(String key, YamlNode value) {
      var copy = new LinkedHashMap<>(entries);
      copy.put(key, new Entry(value.line(), value));
      return new Mapping(file, line, path, copy);
    }

    /// A copy without a key.
    public Mapping without(String key) {
      var copy = new LinkedHashMap<>(entries);
      copy.remove(key);
      return new Mapping(file, line, path, copy);
    }

    /// The value of a key, if it is there.
    public Optional<YamlNode> find(String key) {
      return Optional.ofNullable(entries.get(key)).map(Entry::value);
    }
  }

  /// A key's line and its value.
  record Entry(int line, YamlNode value) {}
}
