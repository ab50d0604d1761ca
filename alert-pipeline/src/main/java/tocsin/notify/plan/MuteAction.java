package tocsin.notify.plan;

/// What an integration with `send_resolved` gets for a notified alert that has been muted since.
/// These are the values of `mute_action`.
public enum MuteAction {
  /// Nothing, unless it has an incident to close.
  IGNORE,
  /// Its resolution, when it ends. This is the default.
  SEND_RESOLVED_WHEN_MUTED,
  /// Its resolution, also as soon as all firing alerts of its group are muted.
  TREAT_MUTE_AS_RESOLVED
}
