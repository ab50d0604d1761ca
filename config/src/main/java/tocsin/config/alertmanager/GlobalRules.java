package tocsin.config.alertmanager;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.net.WebUrl;
import tocsin.yaml.Fields;

/// Validates `global`, with Alertmanager's messages.
final class GlobalRules {
  private static final List<String> URLS =
      List.of(
          "slack_api_url",
          "slack_app_url",
          "pagerduty_url",
          "opsgenie_api_url",
          "wechat_api_url",
          "victorops_api_url",
          "telegram_api_url",
          "webex_api_url",
          "rocketchat_api_url",
          "mattermost_webhook_url",
          "jira_api_url");

  /// The placeholder in a printed configuration, which counts as unset.
  private static final String HIDDEN = "<secret>";

  private GlobalRules() {}

  static void check(Fields global) {
    for (String name : URLS) {
      global
          .text(name)
          .filter(text -> !text.equals(HIDDEN))
          .flatMap(WebUrl::problem)
          .ifPresent(problem -> global.problem(name, problem));
    }
    global
        .text("smtp_smarthost")
        .flatMap(GlobalRules::addressProblem)
        .ifPresent(problem -> global.problem("smtp_smarthost", problem));
    checkSlack(global);
    if (global.node("smtp_auth_oauth2").isPresent()
        && Stream.of("password", "password_file", "secret", "secret_file")
            .anyMatch(key -> global.node("smtp_auth_" + key).isPresent())) {
      global.problem(
          "smtp_auth_oauth2", "cannot be combined with smtp_auth_password or smtp_auth_secret");
    }
  }

  private static Optional<String> addressProblem(String text) {
    int colon = text.lastIndexOf(':');
    if (text.isEmpty()) {
      return Optional.empty();
    }
    if (colon < 0 || text.endsWith("]")) {
      return Optional.of("address " + text + ": missing port in address");
    }
    return colon == text.length() - 1
        ? Optional.of("address \"" + text + "\": port cannot be empty")
        : Optional.empty();
  }

  private static void checkSlack(Fields global) {
    boolean token =
        global.node("slack_app_token").isPresent()
            || global.node("slack_app_token_file").isPresent();
    boolean url =
        global.node("slack_api_url").isPresent() || global.node("slack_api_url_file").isPresent();
    String apiUrl = global.text("slack_api_url", "");
    boolean same =
        !apiUrl.isEmpty()
            && apiUrl.equals(
                global.text("slack_app_url", "https://slack.com/api/chat.postMessage"));
    if (token && url && !same) {
      global.problem(
          "slack_app_token",
          "at most one of slack_app_token/slack_app_token_file &"
              + " slack_api_url/slack_api_url_file must be configured");
    }
  }
}
