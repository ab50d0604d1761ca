package tocsin.config.settings;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.config.PositiveDuration;
import tocsin.config.Wildcards;
import tocsin.config.settings.ShadowRules.Selector;
import tocsin.config.settings.ShadowRules.Server;
import tocsin.http.HttpConfigReader;
import tocsin.http.HttpSettings;
import tocsin.net.WebUrl;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;

/// Reads `shadow_rules`.
final class ShadowRulesReader {
  private static final Duration INTERVAL = Duration.ofSeconds(15);
  private static final Duration TOLERANCE = Duration.ofSeconds(30);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Path folder;
  private final HttpConfigReader http;

  /// Relative paths are resolved against `folder`.
  ShadowRulesReader(Path folder) {
    this.folder = folder;
    this.http = new HttpConfigReader(folder);
  }

  Optional<ShadowRules> read(Fields top) {
    return top.fields("shadow_rules").map(this::section);
  }

  private ShadowRules section(Fields fields) {
    List<Server> servers =
        fields.items("servers").stream()
            .map(item -> server(Fields.of(item, fields.problems())))
            .toList();
    if (servers.isEmpty()) {
      fields.problem("servers", "expected the Prometheus or vmalert servers to compare with");
    }
    var section =
        new ShadowRules(
            servers,
            fields.has("groups")
                ? selectors(fields, "groups")
                : List.of(selector(Optional.empty(), Optional.of("*"))),
            selectors(fields, "live"),
            PositiveDuration.read(fields, "interval", INTERVAL),
            fields.duration("tolerance").orElse(TOLERANCE),
            Set.copyOf(fields.texts("ignore_labels")));
    if (section.groups().isEmpty()) {
      fields
          .problems()
          .warn(
              fields.node(),
              new Diagnostic(
                  "groups is empty, so no rule is in shadow mode", "remove the key to select all"));
    }
    fields.done("shadow_rules");
    return section;
  }

  private Server server(Fields fields) {
    if (fields.texts("urls").isEmpty()) {
      fields.problem("urls", "expected a list of addresses");
    }
    var server =
        new Server(
            urls(fields, "urls"),
            urls(fields, "query_urls"),
            PositiveDuration.read(fields, "timeout", TIMEOUT),
            http.read(fields, "http_config", HttpSettings.DEFAULT));
    fields.done("servers");
    return server;
  }

  private static List<URI> urls(Fields fields, String key) {
    var urls = new ArrayList<URI>();
    for (String text : fields.texts(key)) {
      try {
        URI url = WebUrl.http(text);
        if (String.valueOf(url.getPath()).contains("/api/v1/")) {
          fields.problem(key, "expected the address of a server, without /api/v1/");
        }
        urls.add(url);
      } catch (IllegalArgumentException e) {
        fields.problem(key, String.valueOf(e.getMessage()));
      }
    }
    return urls;
  }

  private List<Selector> selectors(Fields section, String key) {
    var selectors = new ArrayList<Selector>();
    for (var item : section.items(key)) {
      Fields fields = Fields.of(item, section.problems());
      Optional<String> file = fields.text("file");
      Optional<String> group = fields.text("group");
      if (file.isEmpty() && group.isEmpty()) {
        fields.problem("group", "expected \"file\", \"group\" or both");
      }
      fields.done(key);
      selectors.add(selector(file, group));
    }
    return selectors;
  }

  private Selector selector(Optional<String> file, Optional<String> group) {
    var text = new ArrayList<String>();
    file.ifPresent(glob -> text.add("file: " + glob));
    group.ifPresent(glob -> text.add("group: " + glob));
    return new Selector(
        Wildcards.forFiles(file.orElse("*"), folder),
        Wildcards.compile(group.orElse("*")),
        "{" + String.join(", ", text) + "}");
  }
}
