package tocsin.yaml;

/// Observes what a reader asks of a file's [Fields], from which its schema follows.
public interface Lookups {
  Lookups IGNORED = new Lookups() {};

  /// What a reader expects of a value.
  enum Shape {
    /// It only asks whether the key is there.
    PRESENT,
    /// It inspects the node itself.
    ANY,
    TEXT,
    DURATION,
    BOOLEAN,
    INTEGER,
    LIST,
    TEXTS,
    MAPPING,
    TEXT_MAP
  }

  /// A key of the mapping at a path was read.
  default void read(String path, String key, Shape shape) {}

  /// The reader lists the mapping's keys, which are thus the user's own names.
  default void listed(String path) {}

  /// The reader refuses every key of the mapping that it has not read.
  default void closed(String path) {}
}
