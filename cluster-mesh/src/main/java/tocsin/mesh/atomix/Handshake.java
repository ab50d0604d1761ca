package tocsin.mesh.atomix;

import tocsin.mesh.UnreachablePeer;

/// The result of dialling an address.
sealed interface Handshake {
  /// A member, as it introduces itself.
  ///
  /// @param address the `host:port` that it advertises
  record Identity(String name, String address) implements Handshake {}

  /// No member was reached.
  ///
  /// @param detail as in [UnreachablePeer]
  record Failure(UnreachablePeer.Cause cause, String detail) implements Handshake {}
}
