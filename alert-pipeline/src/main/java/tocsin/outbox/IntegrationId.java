package tocsin.outbox;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import tocsin.nflog.LogKey;

/// A destination: one integration of one receiver.
public record IntegrationId(String receiver, String integration, int index) {
  /// The destination of a notification log key.
  public static IntegrationId of(LogKey key) {
    return new IntegrationId(key.receiver(), key.integration(), key.index());
  }

  /// The key of this destination's pause, which changes with its configuration.
  ///
  /// @param settings a hash of the configuration, or 0
  public IntegrationId withSettings(int settings) {
    return settings == 0
        ? this
        : new IntegrationId(receiver, integration + "@" + Integer.toHexString(settings), index);
  }

  /// For example `pager/webhook[0]`.
  @Override
  public String toString() {
    return receiver + "/" + integration + "[" + index + "]";
  }

  /// The key under which a member says that it goes last for this destination.
  public IntegrationId ofMember(String member) {
    return new IntegrationId(receiver, integration + "#member " + member, index);
  }

  /// The key under which a member says when it last gave up a notification.
  public IntegrationId ofGivingUp(String member) {
    return new IntegrationId(receiver, integration + "#gave up " + member, index);
  }

  /// The key under which a member says that a test message was delivered.
  public IntegrationId ofTest() {
    return new IntegrationId(receiver, integration + "#test", index);
  }

  /// The key of one templated target's pause. The target is hashed, because a URL can be a secret.
  IntegrationId withTarget(String target) {
    return new IntegrationId(
        receiver,
        integration + "#" + UUID.nameUUIDFromBytes(target.getBytes(StandardCharsets.UTF_8)),
        index);
  }
}
