package tocsin.jepsen.release.surface;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.prometheus.PrometheusFile;
import tocsin.config.settings.Settings;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.MatcherParser;
import tocsin.net.FreePort;
import tocsin.rules.RuleFile;
import tocsin.server.cli.routingtest.TestFile;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;

/// Discovers the keys of a configuration file. A reader accepts the keys that it looks up and
/// rejects the others, so this gives it an empty mapping, records the lookups, and repeats that for
/// each key that can hold a mapping or a list of mappings.
final class ConfigSurface {
  /// Stands for a name that the user chooses.
  private static final String ANY_NAME = "NAME";

  private static final Set<String> LEAF_METHODS = Set.of("text", "parsed", "texts", "textMap");
  private static final Set<String> TEXT_OR_MAPPING = Set.of("summary", "description");
  static final String FILE = "probe.yml";
  static final List<Lookup> LOOKUPS = new ArrayList<>();

  record Lookup(String path, String method, String key) {}

  private final Listing listing;
  private final String format;
  private final Consumer<String> reader;

  private ConfigSurface(Listing listing, String format, Consumer<String> reader) {
    this.listing = listing;
    this.format = format;
    this.reader = reader;
  }

  static void lookedUp(Fields fields, String method, Object argument) {
    if (argument instanceof String key
        && (!key.isEmpty() || method.equals("keys"))
        && fields.node().file().endsWith(FILE)) {
      LOOKUPS.add(new Lookup(fields.node().path(), method, key.isEmpty() ? ANY_NAME : key));
    }
  }

  static AlertmanagerFile alertmanagerFile() {
    var network =
        Network.neverUsed(
            new Network.Rules(
                Destinations.DEFAULT,
                Network.Limits.DEFAULT,
                "probe",
                Map.of(),
                InstantSource.system()));
    return new AlertmanagerFile(
        new MatcherParser(MatcherParser.Mode.FALLBACK, "config"), "http://localhost", network);
  }

  static Listing observe() {
    var alertmanager = alertmanagerFile();
    Path file = Path.of(FILE);
    var readers = new LinkedHashMap<String, Consumer<String>>();
    readers.put("alertmanager.yml", text -> alertmanager.read(file, text, new Problems()));
    readers.put("tocsin.yml", text -> Settings.read(file, text, new Problems()));
    readers.put(
        "prometheus.yml",
        text ->
            PrometheusFile.read(
                file,
                text,
                PrometheusFile.Depth.SYNTAX,
                PrometheusFile.Mode.SERVER,
                new Problems()));
    readers.put("rule file", text -> RuleFile.read(FILE, text, _ -> {}, new Problems()));
    readers.put("rule test file", text -> new TestFile(file, text, new Problems()));
    readers.put(
        "--web.config.file", text -> OfflineProbe.run("check", "web-config", rejected(text)));
    readers.put(
        "--http.config.file",
        text ->
            OfflineProbe.run(
                "alert",
                "query",
                "--alertmanager.url=http://127.0.0.1:" + FreePort.find(),
                "--http.config.file=" + rejected(text)));
    OfflineProbe.write("alertmanager.yml", "{route: {receiver: a}, receivers: [{name: a}]}");
    readers.put(
        "--cluster.tls-config",
        text ->
            OfflineProbe.run(
                "--web.listen-address=127.0.0.1:0",
                "--cluster.listen-address=127.0.0.1:" + FreePort.find(),
                "--cluster.tls-config=" + rejected(text)));
    var listing = new Listing();
    readers.forEach(
        (format, reader) -> new ConfigSurface(listing, format, reader).explore(List.of()));
    return listing;
  }

  /// Writes the file with an unknown key, so that a command stops after reading it.
  private static String rejected(String text) {
    return OfflineProbe.write(FILE, "{no_such_key: 1, " + text.substring(1));
  }

  private void explore(List<String> path) {
    String dotted = String.join(".", path);
    LOOKUPS.clear();
    reader.accept(document(path));
    var methodsByKey = new TreeMap<String, Set<String>>();
    for (Lookup lookup : LOOKUPS) {
      if (lookup.path().replace("[0]", "[]").equals(dotted)) {
        methodsByKey.computeIfAbsent(lookup.key(), _ -> new HashSet<>()).add(lookup.method());
      }
    }
    methodsByKey.forEach((key, methods) -> {
      listing.add((format + " " + dotted).strip(), key);
      boolean recursive = path.stream().filter((key + "[]")::equals).count() > 1;
      boolean leaf =
          methods.stream().anyMatch(LEAF_METHODS::contains) && !TEXT_OR_MAPPING.contains(key);
      if (recursive || leaf) {
        return;
      }
      if (!methods.contains("items")) {
        explore(append(path, key));
      }
      if (!methods.contains("fields")) {
        explore(append(path, key + "[]"));
      }
    });
  }

  private static List<String> append(List<String> path, String step) {
    return Stream.concat(path.stream(), Stream.of(step)).toList();
  }

  /// YAML with an empty mapping at the path.
  private static String document(List<String> path) {
    String yaml = "{}";
    for (String step : path.reversed()) {
      yaml =
          step.endsWith("[]")
              ? "{" + step.replace("[]", "") + ": [" + yaml + "]}"
              : "{" + step + ": " + yaml + "}";
    }
    return yaml;
  }
}
