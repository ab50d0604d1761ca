package tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

/// Compares the reference for `alertmanager.yml` with the readers, and with the schema of
/// Alertmanager's fields.
final class AlertmanagerReferenceTest {
  private static final Pattern KEY = Pattern.compile("`([a-z0-9_.]+)`( †)?");

  /// Alertmanager reads these, but prints them under their newer name.
  private static final Set<String> OLDER_NAMES =
      Set.of("http.bearer_token", "http.bearer_token_file");

  /// These sections have their own page.
  private static final Set<String> ELSEWHERE = Set.of("tracing", "event_recorder");

  private static final List<Key> KEYS = new ArrayList<>();

  /// The keys of Tocsin's own integrations, which are not in the schema.
  private static final Map<String, List<String>> OWN =
      Map.of("twilio_configs", new ArrayList<>(), "googlechat_configs", new ArrayList<>());

  /// A documented key.
  ///
  /// @param parents the blocks from the top level down to it
  /// @param defaults the row's second cell
  private record Key(List<Shapes.Field> parents, String name, boolean isAddition, String defaults) {
    String shape() {
      return shapeBelow(parents);
    }

    Optional<Shapes.Field> field() {
      return fieldOf(shape(), name);
    }

    @Override
    public String toString() {
      return shape() + "." + name;
    }
  }

  private static String shapeBelow(List<Shapes.Field> parents) {
    return parents.isEmpty() ? "config" : shapeOf(parents.getLast()).orElseThrow();
  }

  private static Optional<String> shapeOf(Shapes.Field field) {
    return field.isBlock() || field.isBlocks()
        ? Optional.of(field.shape())
        : Optional.of(field.kind()).filter("worded"::equals);
  }

  private static Optional<Shapes.Field> fieldOf(String shape, String name) {
    return Shapes.of(shape).stream().filter(each -> each.name().equals(name)).findFirst();
  }

  @BeforeAll
  static void readPage() throws IOException {
    Path root = Path.of(System.getProperty("tocsin.root", ".."));
    String section = "";
    for (String line : Files.readAllLines(root.resolve("docs/reference/alertmanager-yml.md"))) {
      if (line.startsWith("##")) {
        section = KEY.matcher(line).results().map(m -> m.group(1) + ".").findAny().orElse("");
      } else if (line.startsWith("| `")) {
        String[] cells = line.split("\\|");
        for (var key : KEY.matcher(cells[1]).results().toList()) {
          String list = section.replaceAll("^receivers|\\.", "");
          if (OWN.containsKey(list)) {
            OWN.get(list).add(key.group(1));
          } else {
            KEYS.add(key(section + key.group(1), key.group(2) != null, cells[2]));
          }
        }
      }
    }
  }

  private static Key key(String path, boolean isAddition, String defaults) {
    List<String> names = List.of(path.split("\\."));
    var parents = new ArrayList<Shapes.Field>();
    for (String name : names.subList(0, names.size() - 1)) {
      parents.add(fieldOf(shapeBelow(parents), name).orElseThrow(() -> new AssertionError(path)));
    }
    return new Key(parents, names.getLast(), isAddition, defaults);
  }

  @Test
  void everyFieldOfAlertmanagerIsDescribed() {
    var fields = new TreeSet<String>();
    collect("config", fields);

    assertThat(KEYS.stream().map(Key::toString)).containsAll(fields);
  }

  /// Blocks are described through their fields.
  private static void collect(String shape, Set<String> fields) {
    for (Shapes.Field field : Shapes.of(shape)) {
      Optional<String> inner = shapeOf(field);
      if (inner.isEmpty()) {
        fields.add(shape + "." + field.name());
      } else if (!inner.get().equals(shape) && !ELSEWHERE.contains(field.name())) {
        collect(inner.get(), fields);
      }
    }
  }

  @Test
  void exactlyTheAdditionsAreMarked() {
    assertThat(KEYS)
        .filteredOn(key -> !OLDER_NAMES.contains(key.toString()))
        .allSatisfy(key -> assertThat(key.isAddition()).isEqualTo(key.field().isEmpty()));
  }

  @Test
  void aRollbackWarnsOfExactlyTheAdditions() {
    for (Key key : KEYS) {
      String text = yamlWith(key.parents(), key.name());
      assertThat(OwnKeys.in(YamlReader.read("", text, new Problems()).orElseThrow()))
          .as("%s", key)
          .isEqualTo(key.isAddition() ? Set.of(key.name()) : Set.of());
    }
  }

  @Test
  void defaultsAreThoseOfTheSchema() {
    for (Key key : KEYS) {
      String expected =
          switch (key.field().map(Shapes.Field::defaultValue).orElse(null)) {
            case Shapes.Default.Literal(String text) ->
                text.contains("{{") ? "built-in" : "`" + text + "`";
            case Shapes.Default.Global(String name, _) -> "`" + name + "`";
            case Shapes.Default.Sibling(String name) -> "`" + name + "`";
            case null, default -> "";
          };
      assertThat(key.defaults()).as("%s", key).contains(expected);
    }
  }

  @Test
  void theReadersKnowEveryKey() {
    for (Key key : KEYS) {
      assertThat(problemsWith(key.parents(), key.name()))
          .as("%s", key)
          .doesNotContain("unknown field \"" + key.name() + "\"");
      assertThat(problemsWith(key.parents(), "bogus"))
          .as("an unknown key beside %s", key)
          .contains("unknown field \"bogus\"");
    }
  }

  @Test
  void theReaderKnowsEveryKeyOfTocsinsOwnIntegrations() {
    List<Shapes.Field> receivers = List.of(fieldOf("config", "receivers").orElseThrow());
    OWN.forEach((list, keys) -> {
      String prefix = list + ": [{%s: x}], name";
      assertThat(problemsWith(receivers, prefix.formatted("bogus"))).contains("unknown field");
      assertThat(keys)
          .isNotEmpty()
          .allSatisfy(key ->
              assertThat(problemsWith(receivers, prefix.formatted(key)))
                  .doesNotContain("unknown field"));
    });
  }

  private static String yamlWith(List<Shapes.Field> parents, String key) {
    String yaml = "{" + key + ": x}";
    for (Shapes.Field parent : parents.reversed()) {
      yaml = (parent.isBlocks() ? "{%s: [%s]}" : "{%s: %s}").formatted(parent.name(), yaml);
    }
    return yaml;
  }

  private static String problemsWith(List<Shapes.Field> parents, String key) {
    String yaml = yamlWith(parents, key);
    var problems = new Problems();
    OfflineReader.with(Map.of()).read(Path.of("alertmanager.yml"), yaml, problems);
    return problems.report();
  }
}
