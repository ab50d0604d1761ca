package tocsin.mesh.wire;

/// A peer's greeting has a protocol version that this member does not support.
final class ProtocolVersionException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final int version;

  ProtocolVersionException(int version) {
    super("unsupported mesh protocol version " + version);
    this.version = version;
  }

  int version() {
    return version;
  }
}
