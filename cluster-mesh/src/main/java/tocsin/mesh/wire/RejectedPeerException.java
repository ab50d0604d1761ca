package tocsin.mesh.wire;

import java.io.IOException;
import tocsin.mesh.UnreachablePeer.Cause;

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
