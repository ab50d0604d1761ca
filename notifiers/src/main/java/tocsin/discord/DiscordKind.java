package tocsin.discord;

import java.util.Map;
import tocsin.integration.Defaults;
import tocsin.integration.IntegrationKind;
import tocsin.integration.Settings;
import tocsin.layout.Layout;
import tocsin.notify.Notifier;
import tocsin.yaml.Fields;

/// `discord_configs`.
public final class DiscordKind implements IntegrationKind {
  private static final Map<String, Layout.Part> REPLACING =
      Map.of("title", Layout.Part.HEADING, "message", Layout.Part.ALERTS);

  @Override
  public String name() {
    return "discord";
  }

  @Override
  public boolean sendsResolved() {
    return true;
  }

  @Override
  public Notifier read(Fields fields, Defaults defaults) {
    var settings = new Settings(fields, defaults);
    var discord =
        new Discord(
            settings.sender(),
            settings.requiredSecretUrl("webhook_url"),
            settings.field("title", "discord.default.title"),
            settings.field("message", "discord.default.message"),
            settings.text("content"),
            settings.text("username"),
            settings.text("avatar_url"),
            Layout.read(settings, name(), Layout.setIn(settings, REPLACING)));
    settings.done("discord");
    return settings.build(discord);
  }
}
