package tocsin.notify;

import java.util.Optional;
import tocsin.nflog.LogKey;
import tocsin.notify.plan.MuteAction;
import tocsin.receipt.FollowUp;

/// One integration of a receiver.
///
/// @param name the type, as in metrics and the notification log: `webhook`
/// @param index its position among the receiver's integrations of that type
/// @param closesIncidents whether it opens incidents, which must be closed even if their alerts are
///   muted
/// @param settings a hash of its configuration. Pauses apply only while it is unchanged
public record Integration(
    String name,
    int index,
    boolean sendResolved,
    boolean closesIncidents,
    MuteAction muteAction,
    int settings,
    Notifier notifier) {
  /// An integration with the default mute action.
  public Integration(
      String name,
      int index,
      boolean sendResolved,
      boolean closesIncidents,
      int settings,
      Notifier notifier) {
    this(
        name,
        index,
        sendResolved,
        closesIncidents,
        MuteAction.SEND_RESOLVED_WHEN_MUTED,
        settings,
        notifier);
  }

  /// Its notification log key for a group and receiver.
  public LogKey key(String group, String receiver) {
    return new LogKey(group, receiver, name, index);
  }

  /// Whether it gets the resolution of a notified alert that has been muted since.
  public boolean resolvesWhenMuted() {
    return effectiveMuteAction() != MuteAction.IGNORE;
  }

  /// The [#muteAction] needs `send_resolved`, and leaves no incident open.
  public MuteAction effectiveMuteAction() {
    MuteAction action = sendResolved ? muteAction : MuteAction.IGNORE;
    return closesIncidents && action == MuteAction.IGNORE
        ? MuteAction.SEND_RESOLVED_WHEN_MUTED
        : action;
  }

  /// A copy with another notifier.
  public Integration with(Notifier other) {
    return new Integration(name, index, sendResolved, closesIncidents, muteAction, settings, other);
  }

  Integration withoutResolutions() {
    return new Integration(name, index, false, closesIncidents, muteAction, settings, notifier);
  }

  /// A copy that gets the same notifications, and passes them to a substitute that has one target.
  public Integration sendingTo(Notifier substitute) {
    return with(new Substitute(substitute));
  }

  private record Substitute(Notifier to) implements Notifier {
    @Override
    public SendResult send(SendRequest request) throws InterruptedException {
      return to.send(request);
    }

    @Override
    public boolean recordsOnly() {
      return to.recordsOnly();
    }
  }

  /// Empty unless the provider reports the outcome of a request later.
  public Optional<FollowUp> followUp() {
    return notifier.followUp();
  }
}
