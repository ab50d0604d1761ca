package tocsin.mesh.wire;

import tocsin.mesh.UnreachablePeer.Cause;

import java.io.IOException;

/// This member rejected a peer's greeting.
final class RejectedPeerException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Cause reason;

    RejectedPeerException(Cause reason, String message) {
        super(message);
        this.reason = reason;
    }

    Cause reason() {
        return reason;
    }
}
