package tocsin.server.cli.check;

import com.google.common.collect.ImmutableSet;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.config.rules.RuleVariables;
import tocsin.text.Spelling;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// What a file is, by its top-level keys. The first kind that fits applies.
enum FileKind {
  /// `tocsin test rules` runs it.
  TESTS("tests"),
  /// `tocsin kubernetes check` checks it.
  MANIFEST("apiVersion"),
  RULES("groups"),
  ROUTING("route"),
  PROMETHEUS("scrape_configs", "scrape_config_files", "remote_write", "global"),
  SETTINGS(
      "on_call",
      "outbox",
      "evaluation",
      "scopes",
      "storages",
      "problems",
      "shadow_rules",
      "event_senders",
      "self_scrape",
      "destinations",
      "external_labels",
      "rule_variables",
      "rule_files"),
  WEB("tls_server_config", "basic_auth_users", "bearer_tokens", "oidc", "trusted_proxy"),
  OTHER;

  private static final Pattern KEY = Pattern.compile("(?m)^[\"']?(\\w+)[\"']?\\h*:");

  private static final Pattern RULE = Pattern.compile("(?m)^\\h*- \\{?(alert|record):");

  private final ImmutableSet<String> keys;

  FileKind(String... keys) {
    this.keys = ImmutableSet.copyOf(keys);
  }

  /// The usual names decide first, so that a misspelt key is an error and hides no file.
  static FileKind of(Path file, String text) {
    Set<String> top =
        YamlReader.read(file.toString(), RuleVariables.withNames(text), new Problems()).orElse(null)
                instanceof YamlNode.Mapping mapping
            ? mapping.entries().keySet()
            : KEY.matcher(text).results().map(found -> found.group(1)).collect(Collectors.toSet());
    FileKind byKeys =
        Stream.of(values())
            .filter(kind -> !Collections.disjoint(kind.keys, top))
            .findFirst()
            .orElse(OTHER);
    if (byKeys == MANIFEST || byKeys == TESTS) {
      return byKeys;
    }
    return switch (String.valueOf(file.getFileName()).replaceFirst("\\.ya?ml$", "")) {
      case "alertmanager" -> ROUTING;
      case "tocsin" -> SETTINGS;
      case "prometheus" -> byKeys == RULES ? RULES : PROMETHEUS;
      default ->
          byKeys == OTHER
                  && top.stream().anyMatch(key -> Spelling.nearest(key, RULES.keys).isPresent())
                  && RULE.matcher(text).find()
              ? RULES
              : byKeys;
    };
  }
}
