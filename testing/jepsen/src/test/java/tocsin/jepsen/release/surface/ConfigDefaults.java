package tocsin.jepsen.release.surface;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tocsin.config.prometheus.PrometheusFile;
import tocsin.config.settings.CatchUpWait;
import tocsin.config.settings.PerSource;
import tocsin.config.settings.Settings;
import tocsin.config.web.LoadedWebConfig;
import tocsin.config.web.WebConfig;
import tocsin.config.web.WebConfigFile;
import tocsin.http.HttpConfigReader;
import tocsin.rules.RuleFile;
import tocsin.rules.unittest.TestFileReader;
import tocsin.server.cli.routingtest.TestFile;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

/// The defaults of configuration keys. A value is the default of a key if a minimal file loads to
/// the same settings with that value as without the key. This holds however a build represents its
/// settings. Sections are named `FILE POINTER`, and entries are `KEY = JSON`.
final class ConfigDefaults {
  /// Most keys accept one of these, and then show which setting they change.
  private static final List<String> TRIAL_VALUES =
      List.of("true", "false", "7", "7m", "http://127.0.0.1:7/");

  private static final Path FILE = Path.of(ConfigSurface.FILE);

  private final ObjectNode minimal;
  private final BiFunction<String, Problems, Object> reader;
  private final Map<String, Object> minimalSettings;

  private ConfigDefaults(Path file, BiFunction<String, Problems, Object> reader)
      throws IOException {
    this.minimal = Yaml.documents(file).getFirst();
    this.reader = reader;
    var problems = new Problems();
    ConfigSurface.LOOKUPS.clear();
    Object loaded = reader.apply(minimal.toString(), problems);
    if (!problems.isEmpty()) {
      throw new IllegalStateException(file + " is rejected: " + problems.report());
    }
    minimalSettings = LoadedSettings.of(loaded);
  }

  /// Returns the released defaults that still hold.
  ///
  /// @param discover also search for the defaults of all other keys, which takes a while
  static Listing observe(Path fixtures, Listing released, boolean discover) throws IOException {
    var listing = new Listing();
    for (var format : readers().entrySet()) {
      String name = format.getKey();
      var defaults = new ConfigDefaults(fixtures.resolve(name), format.getValue());
      if (discover) {
        defaults.discover(name, released, listing);
      }
      for (String section : released.sections()) {
        if (section.split(" ", 2)[0].equals(name)) {
          defaults
              .holding(
                  section.substring(name.length()).strip(), List.copyOf(released.entries(section)))
              .forEach(entry -> listing.add(section, entry));
        }
      }
    }
    return listing;
  }

  private static Map<String, BiFunction<String, Problems, Object>> readers() {
    var alertmanager = ConfigSurface.alertmanagerFile();
    WebConfig open = LoadedWebConfig.load(Path.of(OfflineProbe.write("open.yml", "{}"))).config();
    var readers = new LinkedHashMap<String, BiFunction<String, Problems, Object>>();
    readers.put(
        "alertmanager.yml",
        (text, problems) ->
            alertmanager
                .read(FILE, text, problems)
                .map(read -> List.of(read.pipeline(), read.tracing(), read.eventOutputs())));
    readers.put("tocsin.yml", (text, problems) -> Settings.read(FILE, text, problems));
    readers.put(
        "per-source.yml",
        (text, problems) ->
            YamlReader.read(FILE.toString(), text, problems)
                .map(top -> Fields.of(top, problems))
                .map(fields ->
                    List.of(PerSource.read(fields, Path.of("")), CatchUpWait.read(fields))));
    readers.put(
        "prometheus.yml",
        (text, problems) ->
            PrometheusFile.read(
                FILE, text, PrometheusFile.Depth.SYNTAX, PrometheusFile.Mode.SERVER, problems));
    readers.put(
        "rules.yml", (text, problems) -> RuleFile.read(FILE.toString(), text, _ -> {}, problems));
    readers.put("rule-test.yml", (text, problems) -> TestFileReader.read(FILE, text, problems));
    readers.put("paging-test.yml", (text, problems) -> new TestFile(FILE, text, problems));
    readers.put(
        "http.yml",
        (text, problems) ->
            YamlReader.read(FILE.toString(), text, problems)
                .map(top ->
                    HttpConfigReader.forCommandLine(Path.of("")).read(Fields.of(top, problems))));
    readers.put(
        "web.yml",
        (text, problems) -> {
          try {
            return WebConfigFile.reload(Path.of(OfflineProbe.write(FILE.toString(), text)), open);
          } catch (WebConfigFile.BadFileException e) {
            problems.add(new Problems.Problem(FILE.toString(), 0, "", e.getMessage()));
            return Optional.empty();
          }
        });
    return readers;
  }

  /// Tries all entries at once, and halves them if that changes the settings.
  private List<String> holding(String section, List<String> entries) {
    ObjectNode with = minimal.deepCopy();
    ObjectNode without = minimal.deepCopy();
    for (String entry : entries) {
      String[] keyAndValue = entry.split(" = ", 2);
      with.withObject(JsonPointer.compile(section)).set(keyAndValue[0], Yaml.parse(keyAndValue[1]));
      without.withObject(JsonPointer.compile(section)).remove(keyAndValue[0]);
    }
    var settings = load(with);
    if (settings.isPresent() && settings.equals(load(without))) {
      return entries;
    }
    int half = entries.size() / 2;
    return half == 0
        ? List.of()
        : Stream.of(entries.subList(0, half), entries.subList(half, entries.size()))
            .flatMap(part -> holding(section, part).stream())
            .toList();
  }

  private void discover(String format, Listing released, Listing listing) {
    var keys = new Listing();
    for (var lookup : ConfigSurface.LOOKUPS) {
      String pointer = lookup.path().replaceAll("^(?=.)|[.\\[]", "/").replace("]", "");
      boolean listed =
          released.entries((format + " " + pointer).strip()).stream()
              .anyMatch(entry -> entry.startsWith(lookup.key() + " = "));
      if (!listed && minimal.at(pointer).isObject()) {
        keys.add(pointer, lookup.key());
      }
    }
    for (String section : keys.sections()) {
      for (String key : keys.entries(section)) {
        candidates(section, key)
            .map(value -> key + " = " + value)
            .filter(entry -> !holding(section, List.of(entry)).isEmpty())
            .findFirst()
            .ifPresent(entry -> listing.add((format + " " + section).strip(), entry));
      }
    }
  }

  /// The settings that a trial value replaces. A key that rejects all trial values may name a
  /// constant. An optional section in the minimal file is its own candidate.
  private Stream<JsonNode> candidates(String section, String key) {
    if (minimal.at(section).has(key)) {
      return Stream.of(minimal.at(section).get(key));
    }
    boolean accepted = false;
    for (String trial : TRIAL_VALUES) {
      ObjectNode file = minimal.deepCopy();
      file.withObject(JsonPointer.compile(section)).put(key, trial);
      var settings = load(file);
      accepted |= settings.isPresent();
      if (settings.isPresent() && !settings.get().equals(minimalSettings)) {
        var replaced = new LinkedHashMap<>(minimalSettings);
        replaced.entrySet().removeAll(settings.get().entrySet());
        return texts(
            Stream.concat(replaced.values().stream(), Stream.of("true", "false", "0", "")));
      }
    }
    return accepted
        ? Stream.of()
        : texts(minimalSettings.values().stream().filter(Enum.class::isInstance));
  }

  private static Stream<JsonNode> texts(Stream<Object> values) {
    return values
        .filter(value -> !(value instanceof Class<?>))
        .map(value ->
            value instanceof Enum<?> constant
                ? constant.name().toLowerCase(Locale.ROOT)
                : value.toString())
        // The text of a compiled file pattern, which is no valid path.
        .filter(text -> !text.contains("\0"))
        .distinct()
        .map(TextNode::new);
  }

  /// Empty if the file is rejected.
  private Optional<Map<String, Object>> load(ObjectNode file) {
    if (file.equals(minimal)) {
      return Optional.of(minimalSettings);
    }
    var problems = new Problems();
    Object loaded = reader.apply(file.toString(), problems);
    ConfigSurface.LOOKUPS.clear();
    return problems.isEmpty() ? Optional.of(LoadedSettings.of(loaded)) : Optional.empty();
  }
}
