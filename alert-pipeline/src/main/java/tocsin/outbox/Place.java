package tocsin.outbox;

import tocsin.nflog.LogKey;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/// A destination: one integration of one receiver.
public record Place(String receiver, String integration, int index) {
    /// The destination of a notification log key.
    public static Place of(LogKey key) {
        return new Place(key.receiver(), key.integration(), key.index());
    }

    /// The key of this destination's pause, which changes with its configuration.
    ///
    /// @param settings a hash of the configuration, or 0
    public Place withSettings(int settings) {
        return settings == 0
                ? this
                : new Place(receiver, integration + "@" + Integer.toHexString(settings), index);
    }

    /// For example `pager/webhook[0]`.
    @Override
    public String toString() {
        return receiver + "/" + integration + "[" + index + "]";
    }

    /// The key under which a member says that it goes last for this destination.
    public Place ofMember(String member) {
        return new Place(receiver, integration + "#member " + member, index);
    }

    /// The key under which a member says when it last gave up a notification.
    public Place ofGivingUp(String member) {
        return new Place(receiver, integration + "#gave up " + member, index);
    }

    /// The key under which a member says that a test message was delivered.
    public Place ofTest() {
        return new Place(receiver, integration + "#test", index);
    }

    /// The key of one templated target's pause. The target is hashed, because a URL can be a
    /// secret.
    Place withTarget(String target) {
        return new Place(
                receiver,
                integration + "#" + UUID.nameUUIDFromBytes(target.getBytes(StandardCharsets.UTF_8)),
                index);
    }
}
