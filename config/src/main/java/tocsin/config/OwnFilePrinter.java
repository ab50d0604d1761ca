package tocsin.config;

import java.util.LinkedHashMap;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tocsin.config.Printable.Block;
import tocsin.config.Printable.Items;
import tocsin.config.Printable.Text;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlNode.Mapping;
import tocsin.yaml.YamlNode.Scalar;
import tocsin.yaml.YamlNode.Sequence;
import tocsin.yaml.YamlReader;

/// Prints `tocsin.yml` without secrets and comments. Outside the sections that cannot have a
/// secret, it prints only the keys that are listed here, so a new key is hidden until it is added.
public final class OwnFilePrinter {
  private static final Text HIDDEN = new Text("<secret>");

  /// The paths below which everything is printed.
  private static final Set<String> SECTIONS =
      words(
          """
          rule_files external_labels evaluation self_scrape outbox destinations silences scopes
          event_senders.NAME.labels storage otlp problems messages on_call.people on_call.schedules.NAME.rotations
          on_call.schedules.NAME.notices on_call.heartbeats.NAME.labels shadow_rules.groups
          shadow_rules.live storages.write.queue_config alerting.alert_relabel_configs
          alerting.alertmanagers.alert_relabel_configs alerting.alertmanagers.relabel_configs
          alerting.alertmanagers.dns_sd_configs alerting.alertmanagers.file_sd_configs
          alerting.alertmanagers.static_configs
          """);

  /// The paths of mappings whose keys are the user's names.
  private static final Set<String> NAMED =
      words("on_call.schedules on_call.heartbeats event_senders");

  private static final Set<String> KEYS =
      words(
          """
          NAME alerting alertmanagers api_version authorization azuread basic_auth calendar chunks
          client_id cloud enable_http2 fallback folder follow_redirects google_iam heartbeats
          http_config http_sd_configs ignore_labels index insecure_skip_verify integration interval
          language location matchers max_pending max_samples_per_send max_version min_version
          event_senders multi_tenant mustache name no_proxy oauth2 on_call own_pipeline
          partial_response path_prefix proxy_from_environment query read receiver refresh
          refresh_interval region sample_limit schedules scheme scopes server_name servers
          shadow_rules sigv4 storages timeout tls_config tolerance type user_agent write
          """);

  private static final Set<String> URLS = words("url urls query_urls proxy_url token_url");

  /// A login, a path and a query can each have a token.
  private static final Pattern URL =
      Pattern.compile("(\\w+://)(?:[^/?#]*@)?([^/?#@]+)(/?|[/?#][^@]*)");

  private OwnFilePrinter() {}

  /// Prints a file that has loaded. The result is empty if the file sets nothing.
  public static String print(String text) {
    return YamlReader.read("tocsin.yml", text, new Problems()).orElse(null) instanceof Mapping top
        ? GoYaml.print(block(top, ""))
        : "";
  }

  /// @param path not the node's own, which is ambiguous if a name has a dot
  private static Block block(Mapping mapping, String path) {
    var fields = new LinkedHashMap<String, Printable>();
    mapping
        .entries()
        .forEach((key, entry) ->
            fields.put(key, field(entry.value(), path, NAMED.contains(path) ? "NAME" : key)));
    return new Block(fields);
  }

  private static Printable field(YamlNode node, String parent, String key) {
    if (SECTIONS.contains(parent)) {
      return value(node, parent, false);
    }
    String path = parent.isEmpty() ? key : parent + "." + key;
    boolean isUrl = URLS.contains(key) && !path.endsWith("calendar.url");
    return isUrl || SECTIONS.contains(path) || KEYS.contains(key) || key.endsWith("_file")
        ? value(node, path, isUrl)
        : HIDDEN;
  }

  private static Printable value(YamlNode node, String path, boolean isUrl) {
    return switch (node) {
      case Mapping mapping -> block(mapping, path);
      case Sequence list ->
          new Items(list.items().stream().map(item -> value(item, path, isUrl)).toList(), false);
      case Scalar url when isUrl -> origin(url.text());
      case Scalar scalar -> Printable.of(scalar);
    };
  }

  private static Text origin(String url) {
    Matcher parts = URL.matcher(url);
    return parts.matches()
        ? new Text(parts.group(1) + parts.group(2) + (parts.group(3).length() > 1 ? "/xxxxx" : ""))
        : HIDDEN;
  }

  private static Set<String> words(String text) {
    return Set.of(text.strip().split("\\s+"));
  }
}
