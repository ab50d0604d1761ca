package tocsin.msteams;

import java.util.Map;
import tocsin.http.HttpSettings;
import tocsin.http.HttpSettings.Proxy;
import tocsin.integration.Defaults;
import tocsin.integration.IntegrationKind;
import tocsin.integration.Settings;
import tocsin.layout.Layout;
import tocsin.notify.Notifier;
import tocsin.yaml.Fields;

/// `msteamsv2_configs`. As in Alertmanager, its `http_config` inherits the global proxy.
public final class MsTeamsV2Kind implements IntegrationKind {
  private static final Map<String, Layout.Part> REPLACING =
      Map.of("title", Layout.Part.HEADING, "text", Layout.Part.ALERTS);

  @Override
  public String name() {
    return "msteamsv2";
  }

  @Override
  public boolean sendsResolved() {
    return true;
  }

  @Override
  public Notifier read(Fields fields, Defaults defaults) {
    var settings = new Settings(fields, defaults);
    HttpSettings http = settings.http();
    if (http.proxy().equals(Proxy.NONE)) {
      http = http.with(defaults.http().proxy());
    }
    var workflow =
        new Workflow(
            new TeamsWebhook(defaults.sender(http), settings.requiredSecretUrl("webhook_url")),
            settings.field("title", "msteamsv2.default.title"),
            settings.field("text", "msteamsv2.default.text"),
            CardButtons.read(settings),
            Layout.read(settings, name(), Layout.setIn(settings, REPLACING)));
    settings.done("msteamsv2");
    return settings.build(workflow);
  }
}
