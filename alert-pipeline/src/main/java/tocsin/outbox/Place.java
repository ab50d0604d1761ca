package tocsin.outbox;

import tocsin.nflog.LogKey;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/// A destination: one integration of one receiver.
public record Place(String receiver, String integration, int index) {
    /// Where an entry of the notification log was told.
    public static Place of(LogKey key) {
        return new Place(key.receiver(), key.integration(), key.index());
    }

    /// Where members note how it does: somewhere else once its settings are others.
    ///
    /// @param settings a number for them; 0 when there is none
    public Place withSettings(int settings) {
        return settings == 0
                ? this
                : new Place(receiver, integration + "@" + Integer.toHexString(settings), index);
    }

    /// As people name it: `pager/webhook[0]`.
    @Override
    public String toString() {
        return receiver + "/" + integration + "[" + index + "]";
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
