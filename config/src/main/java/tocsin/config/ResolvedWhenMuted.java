package tocsin.config;

import java.util.Optional;
import tocsin.integration.IntegrationKind;
import tocsin.notify.plan.MuteAction;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;

/// The settings for an alert that was notified, and then muted: `mute_action`, and
/// `send_resolved_when_muted`, which can also be set for many integrations at once.
///
/// @param global the value of the latter in `global`
public record ResolvedWhenMuted(Optional<Boolean> global) {
  public static final String KEY = "send_resolved_when_muted";
  public static final String ACTION = "mute_action";

  public static ResolvedWhenMuted of(Fields top) {
    // The reader of `global` reports a malformed value.
    return new ResolvedWhenMuted(
        Fields.of(top.node(), new Problems()).fields("global").flatMap(global -> global.bool(KEY)));
  }

  /// Reads an integration's action, and warns of a setting of its own that can have no effect.
  public MuteAction read(IntegrationKind kind, Fields fields, boolean sendResolved) {
    Optional<MuteAction> named =
        fields.parsed(ACTION, ResolvedWhenMuted::parse).flatMap(action -> action);
    Optional<MuteAction> flagged = fields.bool(KEY).map(ResolvedWhenMuted::action);
    Optional<MuteAction> own = named.or(() -> flagged);
    if (own.isEmpty()) {
      return action(global.orElse(true));
    }
    boolean isOff = own.get() == MuteAction.IGNORE;
    String key = named.isPresent() ? ACTION : KEY;
    if (!isOff && !sendResolved) {
      warn(fields, key, "it needs send_resolved: true in " + kind.name() + "_configs");
    } else if (isOff && sendResolved && kind.closesIncidents()) {
      warn(fields, key, "an incident in " + kind.name() + " is always closed");
    }
    if (flagged.isPresent() && isOff != (flagged.get() == MuteAction.IGNORE)) {
      warn(fields, KEY, "the integration's " + ACTION + " overrides it");
    }
    return own.get();
  }

  private static MuteAction action(boolean sendsResolution) {
    return sendsResolution ? MuteAction.SEND_RESOLVED_WHEN_MUTED : MuteAction.IGNORE;
  }

  /// The empty text counts as unset, as in Alertmanager.
  private static Optional<MuteAction> parse(String text) {
    return switch (text) {
      case "" -> Optional.empty();
      case "ignore" -> Optional.of(MuteAction.IGNORE);
      case KEY -> Optional.of(MuteAction.SEND_RESOLVED_WHEN_MUTED);
      case "treat_mute_as_resolved" -> Optional.of(MuteAction.TREAT_MUTE_AS_RESOLVED);
      default ->
          throw new IllegalArgumentException(
              "expected ignore, send_resolved_when_muted or treat_mute_as_resolved,"
                  + " found \""
                  + text
                  + "\"");
    };
  }

  private static void warn(Fields fields, String key, String reason) {
    fields.node(key).ifPresent(at -> fields.problems().warn(at, "has no effect: " + reason));
  }
}
