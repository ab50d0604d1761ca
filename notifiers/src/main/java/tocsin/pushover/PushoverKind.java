package tocsin.pushover;

import java.net.URI;
import java.time.Duration;
import tocsin.http.HttpSettings;
import tocsin.http.Secret;
import tocsin.integration.Defaults;
import tocsin.integration.IntegrationKind;
import tocsin.integration.Settings;
import tocsin.notify.Notifier;
import tocsin.pushover.Pushover.Form;
import tocsin.pushover.Pushover.MessageTemplates;
import tocsin.yaml.Fields;

/// `pushover_configs`.
public final class PushoverKind implements IntegrationKind {
  private static final String API = "https://api.pushover.net/1/messages.json";
  private static final String PRIORITY = "{{ if eq .Status \"firing\" }}2{{ else }}0{{ end }}";

  private final URI api;

  /// Uses the provider's public endpoint.
  public PushoverKind() {
    this(URI.create(API));
  }

  /// Uses a custom endpoint.
  public PushoverKind(URI api) {
    this.api = api;
  }

  @Override
  public String name() {
    return "pushover";
  }

  @Override
  public boolean sendsResolved() {
    return true;
  }

  @Override
  public Notifier read(Fields fields, Defaults defaults) {
    var settings = new Settings(fields, defaults);
    HttpSettings http = settings.http();
    URI url = messagesUrl(settings);
    var pushover =
        new Pushover(
            defaults.sender(http),
            url,
            secret(settings, "user_key"),
            secret(settings, "token"),
            texts(settings),
            fields.bool("acknowledge"),
            new RequestSlots(url, http),
            new RecentRefusals());
    if (pushover.acknowledge().orElse(false) && settings.text("token").contains("{{")) {
      fields.problem("acknowledge", "needs a token that is not a template");
    }
    settings.done("pushover");
    return settings.build(pushover);
  }

  private URI messagesUrl(Settings settings) {
    return settings.text("api_url").isEmpty()
        ? api
        : Settings.folder(settings.url("api_url", "", "", "")).resolve("1/messages.json");
  }

  private static Secret secret(Settings settings, String key) {
    return settings.requiredSecret(
        key, "", "one of " + key + " or " + key + "_file must be configured");
  }

  private static MessageTemplates texts(Settings settings) {
    return new MessageTemplates(
        settings.field("title", "pushover.default.title"),
        settings.field("message", "pushover.default.message"),
        settings.field("url", "pushover.default.url"),
        settings.text("url_title"),
        settings.text("device"),
        settings.text("sound"),
        settings.fieldOr("priority", PRIORITY),
        settings.duration("retry", Duration.ofMinutes(1)),
        settings.duration("expire", Duration.ofHours(1)),
        settings.duration("ttl", Duration.ZERO),
        form(settings));
  }

  private static Form form(Settings settings) {
    boolean html = settings.flag("html");
    boolean monospace = settings.flag("monospace");
    if (html && monospace) {
      settings.fields().problem("monospace", "at most one of monospace & html must be configured");
    }
    return html ? Form.HTML : monospace ? Form.MONOSPACE : Form.PLAIN;
  }
}
