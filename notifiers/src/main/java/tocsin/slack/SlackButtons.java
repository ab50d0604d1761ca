package tocsin.slack;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.duration.DurationText;
import tocsin.http.Secret;
import tocsin.integration.AlertReference;
import tocsin.integration.ProviderNotifier;
import tocsin.integration.Settings;
import tocsin.integration.Sha256;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Receiver;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;

/// The `buttons` of one Slack integration, which acknowledge or silence the alerts of a message.
public final class SlackButtons {
  /// One block for the buttons, and one for the note that a click adds.
  static final int RESERVED_BLOCKS = 2;

  static final String PREFIX = "tocsin:";
  static final String ACKNOWLEDGE = PREFIX + "acknowledge";
  private static final int MAX_SILENCES = 10;
  private static final Duration MAX_SILENCE = Duration.ofDays(365);

  private final Secret signingSecret;
  private final boolean acknowledges;
  private final Map<String, Duration> silences = new LinkedHashMap<>();
  private final List<String> allowedUsers;
  private final String comment;
  private final SlackResponder responder;

  /// The place within the receiver, such as `slack_configs[0].buttons`.
  private final String position;

  /// What a button does.
  public sealed interface Action {
    /// Acknowledges the alerts.
    record Acknowledge() implements Action {}

    /// Silences the alerts.
    record Silence(Duration duration) implements Action {}
  }

  SlackButtons(Settings settings, SlackResponder responder) {
    Fields fields = settings.fields();
    this.responder = responder;
    position = fields.node().path().replaceFirst("^receivers\\[\\d+]\\.", "");
    signingSecret =
        settings.requiredSecret(
            "signing_secret",
            "slack_signing_secret",
            "buttons need signing_secret or the global slack_signing_secret, inline or"
                + " in a file");
    acknowledges = fields.bool("acknowledge").orElse(true);
    comment = fields.text("comment", "From Slack");
    allowedUsers = fields.texts("allowed_users");
    (fields.has("silence") ? fields.texts("silence") : List.of("1h", "4h", "1d"))
        .forEach(text -> addSilence(text, fields));
    validate(fields);
  }

  private void addSilence(String text, Fields fields) {
    try {
      Duration duration = DurationText.parse(text);
      if (!duration.isPositive() || duration.compareTo(MAX_SILENCE) > 0) {
        fields.problem("silence", "expected a positive duration of at most 1y, found " + text);
      }
      silences.put(PREFIX + "silence:" + DurationText.format(duration), duration);
    } catch (IllegalArgumentException e) {
      fields.problem("silence", String.valueOf(e.getMessage()));
    }
  }

  private void validate(Fields fields) {
    if (silences.size() > MAX_SILENCES) {
      fields.problem("silence", "expected at most " + MAX_SILENCES + " durations");
    }
    if (silences.isEmpty() && !acknowledges) {
      fields.problem(
          "acknowledge", new Diagnostic("no button is enabled", "remove buttons instead"));
    }
    if (comment.isBlank()) {
      fields.problem("comment", "must not be empty");
    }
    if (fields.has("allowed_users")
        && (allowedUsers.isEmpty()
            || !allowedUsers.stream().allMatch(id -> id.matches("[UW][A-Z0-9]+")))) {
      fields.problem("allowed_users", "expected Slack member IDs such as U012AB3CD");
    }
    fields.done("buttons");
  }

  /// The buttons of all receivers, by the ID of their block in a message.
  public static Map<String, SlackButtons> of(List<Receiver> receivers) {
    var all = new HashMap<String, SlackButtons>();
    for (Receiver receiver : receivers) {
      for (Integration integration : receiver.integrations()) {
        if (integration.notifier() instanceof ProviderNotifier notifier
            && notifier.provider() instanceof Slack slack) {
          slack
              .message()
              .buttons()
              .ifPresent(buttons -> all.put(buttons.blockId(receiver.name()), buttons));
        }
      }
    }
    return all;
  }

  private String blockId(String receiver) {
    return PREFIX + Sha256.hex(position + "\n" + receiver);
  }

  /// The actions block; empty if the message has no alerts to act on.
  Optional<Map<String, Object>> block(Notification notification) {
    return AlertReference.of(notification)
        .map(alerts -> {
          var buttons = new ArrayList<Object>();
          if (acknowledges) {
            buttons.add(button(ACKNOWLEDGE, "Acknowledge", alerts));
          }
          silences.forEach((id, duration) ->
              buttons.add(button(id, "Silence " + DurationText.format(duration), alerts)));
          return Map.of(
              "type", "actions", "block_id", blockId(notification.receiver()), "elements", buttons);
        });
  }

  private static Map<String, Object> button(String id, String label, AlertReference alerts) {
    return Map.of(
        "type",
        "button",
        "action_id",
        id,
        "text",
        Blocks.plainText(label),
        "value",
        alerts.encode());
  }

  /// The action of a click; empty if that button is no longer configured.
  public Optional<Action> action(SlackClick click) {
    return acknowledges && click.actionId().equals(ACKNOWLEDGE)
        ? Optional.of(new Action.Acknowledge())
        : Optional.ofNullable(silences.get(click.actionId())).map(Action.Silence::new);
  }

  /// Whether the user who clicked may use these buttons.
  public boolean allows(SlackClick click) {
    return allowedUsers.isEmpty() || allowedUsers.contains(click.userId());
  }

  /// The secret with which Slack signs clicks.
  public Secret signingSecret() {
    return signingSecret;
  }

  /// The comment of acknowledgements and silences.
  public String comment() {
    return comment;
  }

  /// Reports the result of a click to Slack.
  public SlackResponder responder() {
    return responder;
  }
}
