package tocsin.yaml;

import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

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

    /// A scalar. `plain` means that it was unquoted, so `yes` and `null` have their special
    /// meanings.
    record Scalar(String file, int line, String path, String text, boolean plain)
            implements YamlNode {
        @Override
        public String kind() {
            return "a single value";
        }

        /// Whether it is unquoted and empty, `~` or `null`.
        @Override
        public boolean isNull() {
            return plain
                    && (text.isEmpty()
                            || text.equals("~")
                            || List.of("null", "Null", "NULL").contains(text));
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

        /// The value of a key, if it is there.
        public Optional<YamlNode> find(String key) {
            return Optional.ofNullable(entries.get(key)).map(Entry::value);
        }
    }

    /// A key's line and its value.
    record Entry(int line, YamlNode value) {}
}
