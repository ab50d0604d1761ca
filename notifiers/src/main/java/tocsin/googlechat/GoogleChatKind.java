package tocsin.googlechat;

import java.util.Map;
import tocsin.integration.Defaults;
import tocsin.integration.IntegrationKind;
import tocsin.integration.Settings;
import tocsin.layout.Layout;
import tocsin.notify.Notifier;
import tocsin.yaml.Fields;

/// `googlechat_configs`. Alertmanager has no message for it, so it always has the built-in layout.
public final class GoogleChatKind implements IntegrationKind {
  private static final Map<String, Layout.Part> REPLACING =
      Map.of("title", Layout.Part.HEADING, "message", Layout.Part.ALERTS);

  @Override
  public String name() {
    return "googlechat";
  }

  @Override
  public boolean sendsResolved() {
    return true;
  }

  @Override
  public Notifier read(Fields fields, Defaults defaults) {
    var settings = new Settings(fields, defaults);
    var chat =
        new GoogleChat(
            settings.sender(),
            settings.requiredSecretUrl("webhook_url"),
            settings.fieldOr("title", ""),
            settings.fieldOr("message", ""),
            new Layout(settings, Layout.setIn(settings, REPLACING)));
    settings.done("googlechat");
    return settings.build(chat);
  }
}
