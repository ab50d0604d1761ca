package tocsin.server.cli.command;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.config.rules.RuleVariables;
import tocsin.config.settings.Settings;
import tocsin.text.Spelling;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// What a file is, by its top-level keys. The first kind that fits applies.

public enum FileKind {
  /// `tocsin test rules` runs it.
  TESTS("tests"),
  /// It has a `PrometheusRule` or an `AlertmanagerConfig`.
  MANIFEST,
  RULES("groups"),
  ROUTING("route"),
  PROMETHEUS("scrape_configs", "scrape_config_files", "remote_write", "global"),
  /// Many programs have the sections that are left out.
  SETTINGS(
      Sets.difference(
              Settings.sections(),
              Set.of("alerting", "storage", "otlp", "messages", "mustache", "silences"))
          .toArray(String[]::new)),
  WEB("tls_server_config", "basic_auth_users", "bearer_tokens", "oidc", "trusted_proxy"),
  OTHER;

  private static final Pattern KEY = Pattern.compile("(?m)^[\"']?(\\w+)[\"']?\\h*:");
  private static final Pattern OBJECT =
      Pattern.compile("\\bkind\"?:\\h*[\"']?(PrometheusRule|AlertmanagerConfig)\\b");

  /// What Helm, Jinja or ERB have yet to render. The templates of Prometheus have none of it.
  private static final Pattern TEMPLATE =
      Pattern.compile(
          "[\\s({$]\\.(Values|Release|Chart|Files)\\.|\\{%-?\\s|<%[=\\s]|\\{\\{-?\\s*include\\s");

  private static final Pattern RULE = key("alert|record|expr");
  private static final Pattern NO_GROUPS = Pattern.compile("groups\"?:\\s*(\\[\\s*]|\\z)");
  private static final Pattern RECEIVER = key("receivers?");
  private static final Pattern SCRAPING =
      key("job_name|scrape_config_files|remote_write|scrape_interval|evaluation_interval");

  /// The further keys of these files, and those that a wrong indentation would bring to the top.
  private static final Pattern RELATED =
      Pattern.compile(
          "alerting|alertmanagers|storage|tracing|otlp|runtime|remote_read|messages|mustache|silences"
              + "|receivers|templates|inhibit_rules|include|job_name|targets|scheme|rule_files"
              + "|\\w+_(configs?|intervals?|timeout|labels|path|limit)");

  private final ImmutableSet<String> keys;

  FileKind(String... keys) {
    this.keys = ImmutableSet.copyOf(keys);
  }

  /// Whether `tocsin.yml` has a top-level key, and no file of Prometheus does.
  public static boolean isOnlyInSettings(String key) {
    return Settings.sections().contains(key)
        && !Set.of("alerting", "storage", "otlp", "rule_files").contains(key);
  }

  private static Pattern key(String names) {
    return Pattern.compile("(?m)(^|[\\s{,\"])(" + names + ")\"?:");
  }

  /// The usual names decide first, so that a misspelt key is an error and hides no file.
  ///
  /// @param isNamed whether the user asked for this very file, which is then no other tool's
  static FileKind of(Path file, String text, boolean isNamed) {
    if (!isNamed && TEMPLATE.matcher(text).find()) {
      return OTHER;
    }
    YamlNode document =
        YamlReader.read(file.toString(), RuleVariables.withNames(text), new Problems())
            .orElse(null);
    Set<String> top =
        document instanceof YamlNode.Mapping mapping
            ? mapping.entries().keySet()
            : KEY.matcher(text).results().map(found -> found.group(1)).collect(Collectors.toSet());
    if (top.contains("apiVersion")) {
      return OBJECT.matcher(text).find() && !top.contains("resources") ? MANIFEST : OTHER;
    }
    FileKind byKeys =
        Stream.of(values())
            .filter(kind -> !Collections.disjoint(kind.keys, top))
            .findFirst()
            .orElse(OTHER);
    String name = String.valueOf(file.getFileName()).replaceFirst("(?i)\\.ya?ml$", "");
    FileKind byName =
        switch (name) {
          case "alertmanager" -> ROUTING;
          case "tocsin" -> SETTINGS;
          case "prometheus" -> byKeys == RULES ? RULES : PROMETHEUS;
          default -> OTHER;
        };
    if (byKeys != TESTS && byName != OTHER) {
      // Compose files, playbooks and the values of charts are named after these programs too.
      boolean isForeign =
          document instanceof YamlNode.Sequence
              || (!top.isEmpty()
                  && top.stream().allMatch(key -> key.equals("global") || byName.isForeign(key))
                  && top.stream().anyMatch(byName::isForeign));
      return isForeign && !isNamed ? OTHER : byName;
    }
    if (byKeys == OTHER && top.stream().anyMatch(RULES::isOwn) && RULE.matcher(text).find()) {
      return RULES;
    }
    return isNamed || byKeys.isPlausible(top, text) ? byKeys : OTHER;
  }

  /// Other tools have keys such as `global` and `groups` too.
  private boolean isPlausible(Set<String> top, String text) {
    long foreign = top.stream().filter(this::isForeign).count();
    return switch (this) {
      case RULES -> RULE.matcher(text).find() || (foreign == 0 && NO_GROUPS.matcher(text).find());
      case ROUTING -> RECEIVER.matcher(text).find();
      case PROMETHEUS -> foreign == 0 && SCRAPING.matcher(text).find();
      case SETTINGS, WEB -> 2 * foreign < top.size();
      case TESTS, MANIFEST, OTHER -> true;
    };
  }

  private boolean isOwn(String key) {
    return keys.contains(key) || Spelling.nearest(key, keys).isPresent();
  }

  private boolean isForeign(String key) {
    return !isOwn(key) && !RELATED.matcher(key).matches();
  }
}
