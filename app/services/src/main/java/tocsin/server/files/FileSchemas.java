package tocsin.server.files;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.settings.Settings;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.MatcherParser;
import tocsin.metering.RequestMemory;

/// The JSON Schemas of the configuration files, for editors. Each is derived on first use.
public final class FileSchemas {
  private static final Map<String, Supplier<String>> BY_NAME =
      Map.of(
          "alertmanager",
          Suppliers.memoize(FileSchemas::alertmanager),
          "tocsin",
          Suppliers.memoize(FileSchemas::tocsin));

  private FileSchemas() {}

  /// The schema of `alertmanager` or `tocsin`; empty for another name.
  public static Optional<String> of(String name) {
    // The probe parses thousands of small documents, and keeps none.
    try (var _ = RequestMemory.uncharged()) {
      return Optional.ofNullable(BY_NAME.get(name)).map(Supplier::get);
    }
  }

  private static String alertmanager() {
    var rules =
        new Network.Rules(
            Destinations.DEFAULT,
            Network.Limits.DEFAULT,
            "schema",
            Map.of(),
            InstantSource.system());
    var reader =
        new AlertmanagerFile(
            new MatcherParser(MatcherParser.Mode.FALLBACK, "config"),
            "http://localhost",
            Network.neverUsed(rules));
    Path file = Path.of("alertmanager.yml");
    ObjectNode schema =
        SchemaProbe.of(
            "Tocsin's alertmanager.yml", (text, problems) -> reader.read(file, text, problems));
    // Included files are merged before the reader sees the document.
    for (String section : List.of("/properties", "/definitions/routes/properties")) {
      schema.withObject(section).putObject("include").putArray("type").add("string").add("array");
    }
    return schema.toPrettyString() + "\n";
  }

  private static String tocsin() {
    Path file = Path.of("tocsin.yml");
    return SchemaProbe.of("tocsin.yml", (text, problems) -> Settings.read(file, text, problems))
            .toPrettyString()
        + "\n";
  }
}
