package tocsin.mesh.swim;

/// The transport of membership. Packets may be lost, duplicated or reordered.
public interface Network {
  /// Sends a packet to an address.
  void send(String address, byte[] packet);

  /// Replaces the connection to an address that does not respond.
  void renew(String address);

  /// Closes all connections to a dead member.
  void hangUp(String address);

  /// Whether another member is known to answer at a member's address.
  default boolean leadsElsewhere(String name, String address) {
    return false;
  }
}
