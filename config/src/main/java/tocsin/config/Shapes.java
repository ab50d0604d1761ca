package tocsin.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// The schema of the printed configuration, loaded from `shapes.txt`.
public final class Shapes {
  private static final Map<String, List<Field>> ALL = read();

  /// A field of a block.
  ///
  /// @param kind its type; braces mean a block, and brackets a list of blocks
  /// @param always whether it is printed even if empty
  /// @param defaultValue the source of its default
  public record Field(String name, String kind, boolean always, Default defaultValue) {
    public boolean isBlock() {
      return kind.startsWith("{");
    }

    public boolean isBlocks() {
      return kind.startsWith("[");
    }

    /// The name of the block.
    public String shape() {
      return kind.substring(1, kind.length() - 1);
    }
  }

  /// The source of a field's default.
  public sealed interface Default {
    /// There is no default.
    record None() implements Default {}

    /// An empty block, with its own defaults.
    record EmptyBlock() implements Default {}

    /// A fixed value.
    record Literal(String text) implements Default {}

    /// A key of `global`, unless one of the listed fields is set.
    record Global(String key, Set<String> unless) implements Default {}

    /// Another field of the same block.
    record Sibling(String name) implements Default {}
  }

  private Shapes() {}

  /// The fields of a block, in order.
  public static List<Field> of(String shape) {
    return Objects.requireNonNull(ALL.get(shape), shape);
  }

  /// The field of a block that has this name.
  public static Optional<Field> field(String shape, String name) {
    for (Field field : of(shape)) {
      if (field.name().equals(name)) {
        return Optional.of(field);
      }
    }
    return Optional.empty();
  }

  /// Whether any block has a number, duration or boolean of this name.
  public static boolean isNumberOrFlag(String name) {
    return ALL.values().stream()
        .flatMap(List::stream)
        .anyMatch(field ->
            field.name().equals(name)
                && field.kind().matches("bool|flag|number|duration|time|span"));
  }

  private static Map<String, List<Field>> read() {
    var shapes = new HashMap<String, List<Field>>();
    List<Field> fields = new ArrayList<>();
    for (String line : text().split("\n", -1)) {
      if (line.startsWith(":")) {
        fields = new ArrayList<>();
        shapes.put(line.substring(1), fields);
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        fields.add(parse(line));
      }
    }
    return shapes;
  }

  private static String text() {
    try (InputStream in = Shapes.class.getResourceAsStream("shapes.txt")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Field parse(String line) {
    int equals = line.indexOf(" = ");
    String[] words = (equals < 0 ? line : line.substring(0, equals)).split(" ", -1);
    boolean always = words[1].endsWith("!");
    String kind = always ? words[1].substring(0, words[1].length() - 1) : words[1];
    Default defaultValue =
        equals < 0
            ? new Default.None()
            : defaultValue(words[0], line.substring(equals + " = ".length()));
    return new Field(words[0], kind, always, defaultValue);
  }

  private static Default defaultValue(String field, String text) {
    if (text.equals("{}")) {
      return new Default.EmptyBlock();
    }
    if (text.startsWith("$")) {
      return new Default.Sibling(text.substring(1));
    }
    if (!text.startsWith("<")) {
      return new Default.Literal(text);
    }
    List<String> words = Arrays.asList(text.substring(1).split(" "));
    var unless = new ArrayList<>(words.subList(Math.min(2, words.size()), words.size()));
    unless.add(twin(field));
    return new Default.Global(words.getFirst(), Set.copyOf(unless));
  }

  /// Maps a secret's key to its `_file` variant, and back.
  private static String twin(String field) {
    String end = "_file";
    return field.endsWith(end) ? field.substring(0, field.length() - end.length()) : field + end;
  }
}
