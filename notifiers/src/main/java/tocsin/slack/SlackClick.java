package tocsin.slack;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.http.Secret;
import tocsin.integration.AlertReference;
import tocsin.integration.Json;

/// A click on one of Tocsin's buttons, from Slack's `block_actions` payload.
///
/// @param responseUrl accepts up to five responses without a token
/// @param message the message as Slack shows it
public record SlackClick(
    String userId,
    String userName,
    String blockId,
    String actionId,
    AlertReference alerts,
    Secret responseUrl,
    Map<String, Object> message) {
  private static final String FIELD = "payload=";

  /// Parses a request body. Empty for other interactions, such as a click on a link button.
  ///
  /// @throws IllegalArgumentException if it is malformed
  public static Optional<SlackClick> parse(String form) {
    Map<String, Object> payload =
        Stream.of(form.split("&", -1))
            .filter(field -> field.startsWith(FIELD))
            .findFirst()
            .map(field -> Json.object(URLDecoder.decode(field.substring(FIELD.length()), UTF_8)))
            .filter(object -> object.containsKey("type"))
            .orElseThrow(() ->
                new IllegalArgumentException("expected a form with JSON in the field payload"));
    return Blocks.list(payload, "actions").stream()
        .filter(action -> Json.text(action, "action_id").startsWith(SlackButtons.PREFIX))
        .findFirst()
        .map(action -> of(payload, action));
  }

  private static SlackClick of(Map<String, Object> payload, Map<String, Object> action) {
    Map<String, Object> user = Json.object(payload.get("user"));
    if (!Json.text(user, "id").matches("\\w{1,64}")) {
      throw new IllegalArgumentException("the payload has no valid user ID");
    }
    return new SlackClick(
        Json.text(user, "id"),
        Json.text(user, user.containsKey("username") ? "username" : "name"),
        Json.text(action, "block_id"),
        Json.text(action, "action_id"),
        AlertReference.parse(Json.text(action, "value"))
            .orElseThrow(() -> new IllegalArgumentException("the button has an invalid value")),
        Secret.of(Json.text(payload, "response_url")),
        Json.object(payload.get("message")));
  }

  /// The author to record. It includes the ID, because users can change their names.
  public String author() {
    return (userName + " (Slack " + userId + ")").strip();
  }
}
