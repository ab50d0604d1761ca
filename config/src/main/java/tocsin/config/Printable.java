package tocsin.config;

import java.util.List;
import java.util.SequencedMap;
import tocsin.yaml.YamlNode.Scalar;

/// A value of a printed configuration.
public sealed interface Printable {
  /// Whether it may be omitted.
  boolean isEmpty();

  /// A scalar with the type that it was written with.
  static Printable of(Scalar scalar) {
    return scalar.plain() && GoYaml.isOtherThanText(scalar.text())
        ? new Plain(scalar.isNull() ? "null" : scalar.text(), false)
        : new Text(scalar.text());
  }

  /// A text, which gets quotes if it needs them.
  record Text(String text) implements Printable {
    @Override
    public boolean isEmpty() {
      return text.isEmpty();
    }
  }

  /// An unquoted number, boolean or null.
  ///
  /// @param isEmpty true for zero and false
  record Plain(String text, boolean isEmpty) implements Printable {}

  /// A mapping, in this order.
  record Block(SequencedMap<String, Printable> fields) implements Printable {
    @Override
    public boolean isEmpty() {
      return fields.isEmpty();
    }
  }

  /// A list.
  ///
  /// @param inLine printed within brackets; then it holds texts only
  record Items(List<Printable> items, boolean inLine) implements Printable {
    /// Copies the items.
    public Items {
      items = List.copyOf(items);
    }

    @Override
    public boolean isEmpty() {
      return items.isEmpty();
    }
  }
}
