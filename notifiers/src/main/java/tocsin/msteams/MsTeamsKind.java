package tocsin.msteams;

import tocsin.integration.Defaults;
import tocsin.integration.IntegrationKind;
import tocsin.integration.Settings;
import tocsin.notify.Notifier;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;

/// `msteams_configs`.
public final class MsTeamsKind implements IntegrationKind {
  @Override
  public String name() {
    return "msteams";
  }

  @Override
  public boolean sendsResolved() {
    return true;
  }

  @Override
  public Notifier read(Fields fields, Defaults defaults) {
    var settings = new Settings(fields, defaults);
    var connector =
        new Connector(
            new TeamsWebhook(settings.sender(), settings.requiredSecretUrl("webhook_url")),
            settings.field("title", "msteams.default.title"),
            settings.field("summary", "msteams.default.summary"),
            settings.field("text", "msteams.default.text"),
            CardButtons.read(settings));
    fields
        .problems()
        .advise(
            fields.node(),
            Diagnostic.of(
                "Microsoft has ended Office 365 connectors, so these messages may not arrive."
                    + " Create a workflow in Teams, and use its URL in msteamsv2_configs"));
    settings.done("msteams");
    return settings.build(connector);
  }
}
