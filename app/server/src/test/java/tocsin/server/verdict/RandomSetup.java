package tocsin.server.verdict;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Random routes, rules, steps and a schedule, with receivers of every kind. Each rule fires once.
/// Nothing listens at the receivers' address, and the alerts are long past.
final class RandomSetup {
  /// Among them are the forms that are valid only with their secrets.
  static final List<String> INTEGRATIONS =
      List.of(
          "webhook_configs: [{url: 'URL'}]",
          "pagerduty_configs: [{url: 'URL', routing_key: s3cret}]",
          "slack_configs: [{api_url: 'URL', channel: '#a', send_resolved: true}]",
          "slack_configs: [{app_url: 'URL/chat.postMessage', app_token: s3cret, channel: '#a',"
              + " update_message: true}]",
          "opsgenie_configs: [{api_url: 'URL/', api_key: s3cret}]",
          "wechat_configs: [{api_url: 'URL/', api_secret: s3cret, corp_id: c}]",
          "victorops_configs: [{api_url: 'URL/', api_key: s3cret, routing_key: r}]",
          "pushover_configs: [{api_url: 'URL', token: s3cret, user_key: u}]",
          "sns_configs: [{api_url: 'URL', target_arn: a, sigv4: {region: r, access_key: a,"
              + " secret_key: s3cret}}]",
          "telegram_configs: [{api_url: 'URL', bot_token: '1:s3cret', chat_id_file: /run/chat}]",
          "discord_configs: [{webhook_url: 'URL'}]",
          "webex_configs: [{api_url: 'URL', room_id: r, http_config: {authorization: {credentials:"
              + " s3cret}}}]",
          "msteams_configs: [{webhook_url: 'URL'}]",
          "msteamsv2_configs: [{webhook_url: 'URL'}]",
          "jira_configs: [{api_url: 'URL', project: P, issue_type: Bug}]",
          "rocketchat_configs: [{api_url: 'URL', token: s3cret, token_id: i}]",
          "mattermost_configs: [{webhook_url: 'URL'}]",
          "incidentio_configs: [{url: 'URL', http_config: {authorization: {credentials: s3cret}}}]",
          "email_configs: [{to: a@localhost, from: b@localhost, smarthost: '127.0.0.1:1',"
              + " auth_password: s3cret, auth_username: u}]",
          "googlechat_configs: [{webhook_url: 'URL'}]",
          "twilio_configs: [{api_url: 'URL', account_sid: AC1, auth_token: s3cret, from:"
              + " '+15555550100', to: '+15555550101'}]");

  private static final List<String> PEOPLE = List.of("ana", "ben", "cy", "dee");
  private static final List<String> TEAMS = List.of("db", "web", "net");
  private static final List<String> SEVERITIES = List.of("critical", "warning");

  private final Random random;
  private final List<String> routes = new ArrayList<>();
  private final List<String> rules = new ArrayList<>();
  private final List<String> steps = new ArrayList<>();
  private final List<String> rotation = new ArrayList<>();
  private final int shiftHours;

  RandomSetup(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
    routes.add("{matchers: [severity=critical], receiver: pager, continue: true}");
    IntStream.range(0, 4).forEach(_ -> routes.add(route()));
    IntStream.range(0, 8).forEach(i -> rules.add(rule("Alert" + i)));
    steps.add("{schedule: main, after: 0s}");
    steps.add(step());
    rotation.addAll(PEOPLE.subList(0, 2 + random.nextInt(2)));
    Collections.shuffle(rotation, random);
    shiftHours = 1 + random.nextInt(3);
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private String receiver() {
    return "r" + random.nextInt(INTEGRATIONS.size());
  }

  private String route() {
    return "{matchers: [%s], receiver: %s, continue: %s, group_wait: %dm}"
        .formatted(
            random.nextBoolean() ? "team=" + any(TEAMS) : "severity=" + any(SEVERITIES),
            receiver(),
            random.nextBoolean(),
            random.nextInt(8));
  }

  private String rule(String name) {
    int start = 10 + random.nextInt(240);
    return "{alert: %s, expr: '%s', for: %dm, labels: {team: %s, severity: %s}}"
        .formatted(
            name,
            Repository.between(start, start + 15 + random.nextInt(60)),
            random.nextInt(10),
            any(TEAMS),
            any(SEVERITIES));
  }

  private String step() {
    return "{receiver: %s, after: %dm}".formatted(receiver(), 5 + random.nextInt(30));
  }

  /// Makes one edit, and describes it.
  String edit(int kind) {
    int route = random.nextInt(routes.size());
    int rule = random.nextInt(rules.size());
    return switch (kind % 8) {
      case 0 -> "replaced " + routes.set(route, route());
      case 1 -> "removed " + routes.remove(route);
      case 2 ->
          "replaced "
              + rules.set(
                  rule,
                  rules
                      .get(rule)
                      .replaceFirst("for: \\d+m", "for: " + (10 + random.nextInt(30)) + "m"));
      case 3 -> "removed " + rules.remove(rule);
      case 4 -> "replaced " + steps.set(1, step());
      case 5 -> "removed " + steps.remove(random.nextInt(2));
      case 6 -> "replaced " + rotation.set(random.nextInt(rotation.size()), "dee");
      default ->
          "relabelled "
              + rules.set(
                  rule,
                  rules.get(rule).contains("critical")
                      ? rules.get(rule).replace("critical", "warning")
                      : rules.get(rule).replace("warning", "critical"));
    };
  }

  Map<String, String> files() {
    var receivers = new StringBuilder("- {name: pager}\n");
    for (int i = 0; i < INTEGRATIONS.size(); i++) {
      receivers.append(
          "- {name: r%d, %s}\n"
              .formatted(i, INTEGRATIONS.get(i).replace("URL", "http://127.0.0.1:1/s3cret" + i)));
    }
    var people = new StringJoiner(", ");
    for (String person : PEOPLE) {
      receivers.append(
          "- {name: %s-phone, webhook_configs: [{url: 'http://127.0.0.1:1/%<s'}]}\n"
              .formatted(person));
      people.add("%s: {notify: [{receiver: %<s-phone}]}".formatted(person));
    }
    var files = new TreeMap<String, String>();
    files.put(
        "alertmanager.yml",
        "route: {receiver: r0, group_by: [alertname], routes: %s}\nreceivers:\n%s"
            .formatted(routes, receivers));
    files.put(
        "tocsin.yml",
        """
        problems: {alerts: false}
        on_call:
          people: {%s}
          schedules:
            main: {fallback: r0, rotations: [{people: %s, start: '2026-01-01T00:00', length: %dh}]}
        outbox: {receivers: {pager: {escalations: %s}}}
        """
            .formatted(people, rotation, shiftHours, steps));
    files.put("rules/all.yml", "groups: [{name: all, rules: %s}]\n".formatted(rules));
    return files;
  }
}
