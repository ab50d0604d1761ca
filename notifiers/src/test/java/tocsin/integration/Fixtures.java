package tocsin.integration;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.gotemplate.Limits;
import tocsin.http.Destinations;
import tocsin.http.HttpSettings;
import tocsin.http.Network;
import tocsin.http.Redaction;
import tocsin.http.TestNetworks;
import tocsin.http.Tls;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.template.GoTemplates;
import tocsin.template.TemplateException;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

/// Alerts, settings and templates for the tests of integrations.
public final class Fixtures {
  public static final Instant NOW = TestNetworks.NOW;

  /// Has timeouts that allow for a busy machine.
  public static final Network NETWORK = TestNetworks.NETWORK;

  /// Has a short timeout, for tests of servers that hang.
  public static final Network SHORT_TIMEOUT =
      TestNetworks.network(Destinations.DEFAULT, Map.of(), Duration.ofSeconds(5));

  /// Renders `{{ template "x" . }}` as `<x>` and `{{ status }}` as the status, fails on `{{ fail`,
  /// and prefixes HTML with `html:`.
  public static final NotificationTemplates WORDING =
      notification ->
          new BoundTemplates() {
            @Override
            public String text(String template) throws WordingException {
              if (template.contains("{{ fail")) {
                throw new WordingException("template: :1: failed as asked");
              }
              return template
                  .replaceAll("\\{\\{ ?template \"([^\"]*)\" ?\\. ?\\}\\}", "<$1>")
                  .replace("{{ status }}", notification.isFiring() ? "firing" : "resolved")
                  .replace("{{ team }}", notification.groupLabels().get("team"));
            }

            @Override
            public String html(String template) throws WordingException {
              return template.isEmpty() ? "" : "html:" + text(template);
            }
          };

  private Fixtures() {}

  public static Defaults defaults(Map<String, String> texts) {
    return defaults(texts, NETWORK);
  }

  private static Defaults defaults(Map<String, String> texts, Network network) {
    return new Defaults(
        HttpSettings.DEFAULT,
        Tls.DEFAULT,
        texts,
        Path.of("/nowhere"),
        "http://am.example:9093",
        network,
        WORDING,
        Optional.empty());
  }

  public static Notifier read(IntegrationKind kind, Map<String, String> global, String yaml) {
    return read(kind, defaults(global), yaml);
  }

  public static Notifier read(IntegrationKind kind, Network network, String yaml) {
    return read(kind, defaults(Map.of(), network), yaml);
  }

  public static Notifier read(IntegrationKind kind, Defaults defaults, String yaml) {
    var problems = new Problems();
    Notifier notifier = read(kind, defaults, yaml, problems);
    if (!problems.isEmpty()) {
      throw new AssertionError(problems.report());
    }
    return notifier;
  }

  public static Notifier read(
      IntegrationKind kind, Map<String, String> global, String yaml, Problems problems) {
    return read(kind, defaults(global), yaml, problems);
  }

  private static Notifier read(
      IntegrationKind kind, Defaults defaults, String yaml, Problems problems) {
    var node = YamlReader.read("alertmanager.yml", yaml, problems).orElseThrow();
    Fields fields = Fields.of(node, problems);
    fields.bool("send_resolved");
    return kind.read(fields, defaults);
  }

  /// The configuration errors, one on each line.
  public static String problems(IntegrationKind kind, String yaml) {
    var problems = new Problems();
    read(kind, Map.of(), yaml, problems);
    return problems.report();
  }

  public static Alert firing(String instance) {
    return alert(instance, NOW.plusSeconds(300));
  }

  public static Alert resolved(String instance) {
    return alert(instance, NOW.minusSeconds(20));
  }

  private static Alert alert(String instance, Instant endsAt) {
    return new Alert(
        Labels.of(
            Map.of(
                "alertname", "HighCPU",
                "instance", instance,
                "job", "node",
                "severity", "critical")),
        Labels.of(Map.of("summary", "CPU high on " + instance)),
        NOW.minusSeconds(3600),
        endsAt,
        NOW,
        "http://prom/graph?g0.expr=up",
        false);
  }

  public static Notification notification(Alert... alerts) {
    return notification(Map.of(), alerts);
  }

  public static Notification notification(Map<String, String> receiverData, Alert... alerts) {
    return new Notification(
        "{}:{alertname=\"HighCPU\"}",
        "team.x",
        Labels.of(Map.of("alertname", "HighCPU", "team", "sre")),
        Labels.EMPTY,
        List.of(alerts),
        "first notification",
        NOW,
        receiverData,
        "0123456789abcdef0123456789abcdef0123456789abcdef");
  }

  public static Notifier notifier(Provider provider) {
    return new ProviderNotifier(provider, defaults(Map.of()), new Redaction(List.of()));
  }

  /// Defaults with the real template engine and these template files.
  public static Defaults withTemplates(Path... files) throws TemplateException {
    String url = "http://am.example:9093";
    var templates = GoTemplates.load(List.of(files), InstantSource.fixed(NOW), Limits.DEFAULT);
    return new Defaults(
        HttpSettings.DEFAULT,
        Tls.DEFAULT,
        Map.of(),
        Path.of("/nowhere"),
        url,
        NETWORK,
        new TemplateWording(templates, url),
        Optional.empty());
  }

  /// A group of alerts named `Alert0`, `Alert1` and so on, each with this description.
  public static Notification group(int size, String description) {
    var alerts = new Alert[size];
    Arrays.setAll(
        alerts,
        i ->
            new Alert(
                Labels.of("alertname", "Alert" + i),
                Labels.of("description", description),
                NOW,
                NOW.plusSeconds(300),
                NOW,
                "",
                false));
    return notification(alerts);
  }

  /// What a notifier has reported, as `cause: detail` lines.
  public static String degradations(Notifier notifier) {
    return ((ProviderNotifier) notifier)
        .degradations().stream()
            .map(each -> each.cause().label() + ": " + each.detail())
            .collect(Collectors.joining("\n"));
  }
}
