package tocsin.notifier;

import java.net.URI;
import java.util.List;
import java.util.function.Function;
import tocsin.discord.DiscordKind;
import tocsin.googlechat.GoogleChatKind;
import tocsin.http.Network;
import tocsin.http.Sink;
import tocsin.incidentio.IncidentIoKind;
import tocsin.integration.Defaults;
import tocsin.integration.Fixtures;
import tocsin.integration.IntegrationKind;
import tocsin.jira.JiraKind;
import tocsin.mattermost.MattermostKind;
import tocsin.msteams.MsTeamsKind;
import tocsin.msteams.MsTeamsV2Kind;
import tocsin.notify.Notifier;
import tocsin.opsgenie.OpsgenieKind;
import tocsin.pagerduty.PagerDutyKind;
import tocsin.pushover.PushoverKind;
import tocsin.rocketchat.RocketChatKind;
import tocsin.slack.SlackKind;
import tocsin.sns.SnsKind;
import tocsin.telegram.TelegramKind;
import tocsin.twilio.TwilioKind;
import tocsin.victorops.VictorOpsKind;
import tocsin.webex.WebexKind;
import tocsin.webhook.WebhookKind;
import tocsin.wechat.WeChatKind;

/// Every HTTP integration, once for each API that it supports. All secrets are `secret-token`.
final class Subjects {
  private static final Sink.Reply OK = Sink.text(200, "");

  /// One thread for each group.
  static final List<Subject> ALL =
      List.of(
          of("webhook", new WebhookKind(), "{url: 'URL/hook/secret-token'}", OK),
          of(
              "pagerduty",
              new PagerDutyKind(),
              "{url: 'URL', routing_key: secret-token}",
              Sink.json(202, "{\"status\":\"success\"}")),
          of(
              "opsgenie",
              new OpsgenieKind(),
              "{api_url: 'URL', api_key: secret-token, update_alerts: true}",
              Sink.json(202, "{}")),
          of(
              "wechat",
              new WeChatKind(),
              "{api_url: 'URL', api_secret: secret-token, corp_id: c, to_user: u}",
              Sink.json(200, "{\"errcode\":0,\"access_token\":\"t\"}")),
          of(
              "slack",
              new SlackKind(),
              "{api_url: 'URL/services/secret-token', channel: '#ops'}",
              Sink.text(200, "ok")),
          of(
              "slack-bot",
              new SlackKind(),
              "{api_url: 'URL/api/chat.postMessage', channel: '#ops', http_config:"
                  + " {authorization: {credentials: secret-token}}}",
              Sink.json(200, "{\"ok\":true,\"ts\":\"1\",\"channel\":\"C\"}")),
          of(
              "victorops",
              new VictorOpsKind(),
              "{api_url: 'URL', api_key: secret-token, routing_key: r}",
              OK),
          of(
              "pushover",
              url -> new PushoverKind(URI.create(url + "/1/messages.json")),
              "{user_key: u, token: secret-token}",
              OK),
          of(
              "sns",
              new SnsKind(),
              "{api_url: 'URL', topic_arn: 'arn:aws:sns:eu-west-1:1:x', sigv4:"
                  + " {region: r, access_key: a, secret_key: secret-token}}",
              Sink.reply(
                  200,
                  "Content-Type: text/xml\r\n",
                  "<PublishResponse><PublishResult><MessageId>1</MessageId>"
                      + "</PublishResult></PublishResponse>")),
          of(
              "telegram",
              new TelegramKind(),
              "{api_url: 'URL', bot_token: secret-token, chat_id: -123}",
              Sink.json(200, "{\"ok\":true}")),
          of(
              "discord",
              new DiscordKind(),
              "{webhook_url: 'URL/secret-token'}",
              Sink.reply(204, "", "")),
          of(
              "webex",
              new WebexKind(),
              "{api_url: 'URL', room_id: r, http_config:"
                  + " {authorization: {credentials: secret-token}}}",
              OK),
          of("msteams", new MsTeamsKind(), "{webhook_url: 'URL/secret-token'}", OK),
          of("msteamsv2", new MsTeamsV2Kind(), "{webhook_url: 'URL/secret-token'}", OK),
          of(
              "jira",
              new JiraKind(),
              "{api_url: 'URL/rest/api/2', project: P, issue_type: Bug, http_config:"
                  + " {basic_auth: {username: u, password: secret-token}}}",
              Sink.json(200, "{\"issues\":[]}")),
          of(
              "incidentio",
              new IncidentIoKind(),
              "{url: 'URL', alert_source_token: secret-token}",
              Sink.json(202, "{}")),
          of(
              "rocketchat",
              new RocketChatKind(),
              "{api_url: 'URL/', token: secret-token, token_id: i, channel: '#ops'}",
              Sink.json(200, "{\"success\":true}")),
          of(
              "mattermost",
              new MattermostKind(),
              "{webhook_url: 'URL/secret-token', channel: c}",
              OK),
          of(
              "twilio",
              new TwilioKind(),
              "{api_url: 'URL', account_sid: AC1, auth_token: secret-token, from:"
                  + " '+15555550100', to: '+15555550101'}",
              Sink.json(201, "{\"sid\":\"CA1\"}")),
          of(
              "googlechat",
              new GoogleChatKind(),
              "{webhook_url: 'URL/messages?token=secret-token'}",
              OK),
          of(
              "pagerduty-v1",
              url -> new PagerDutyKind(URI.create(url)),
              "{service_key: secret-token}",
              OK));

  private Subjects() {}

  /// An integration under test.
  ///
  /// @param kind its name in the configuration
  /// @param success the provider's response to an accepted message
  record Subject(
      String name,
      String kind,
      Function<String, IntegrationKind> factory,
      String settings,
      Sink.Reply success) {
    Notifier at(String url, Network network) {
      return Fixtures.read(factory.apply(url), network, settings.replace("URL", url));
    }

    /// A notifier with real templates, and one field set or replaced.
    Notifier with(String url, Defaults defaults, String field, String value) {
      String others =
          settings.replace("URL", url).replaceFirst("(?<=[{ ])" + field + ": [^,}]*,?", "");
      return Fixtures.read(
          factory.apply(url), defaults, "{" + field + ": " + value + ", " + others.substring(1));
    }
  }

  private static Subject of(
      String name, IntegrationKind kind, String settings, Sink.Reply success) {
    return of(name, _ -> kind, settings, success);
  }

  private static Subject of(
      String name, Function<String, IntegrationKind> kind, String settings, Sink.Reply success) {
    return new Subject(name, kind.apply("http://x").name(), kind, settings, success);
  }

  static Subject named(String name) {
    return ALL.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }
}
