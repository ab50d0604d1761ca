package tocsin.mesh;

import java.util.List;

/// Membership and messaging, implemented over Atomix and by the simulation. Messages may be lost,
/// duplicated or reordered, but not truncated.
public interface Links {
  /// This member's name, the same after a restart.
  String self();

  /// The live members other than this one. Thread-safe.
  List<Peer> peers();

  /// Whether this member and the named peer both support an optional protocol feature. False while
  /// there is no connection to the peer. Ask before each use: a peer can restart with another
  /// version without a change in [#peers]. Thread-safe.
  default boolean supports(String peer, String capability) {
    return false;
  }

  /// Whether [#supports] holds for every live peer; true if there are none.
  default boolean allSupport(String capability) {
    return peers().stream().allMatch(peer -> supports(peer.name(), capability));
  }

  /// The number of configured peers. A name with several addresses, such as a headless Service,
  /// counts once for each. Addresses at which the same member answers count as one.
  default int named() {
    return 0;
  }

  /// A member that should be live, and is not.
  ///
  /// @param name empty if it has never answered
  /// @param hasLeft whether it was stopped, although its address is still configured
  record Absent(String name, String address, boolean hasLeft) {
    /// Such as `b at 10.0.0.2:9094`.
    public String text() {
      return name.isEmpty() ? address : name + " at " + address;
    }
  }

  /// The configured peers and failed members that are not live, by address.
  default List<Absent> absent() {
    return List.of();
  }

  /// The number of members that disappeared without leaving and have not returned.
  default int failed() {
    return 0;
  }

  /// Whether a peer's address has accepted a connection that is still open. A slow peer does so
  /// long before it is among the [#peers]. Thread-safe.
  default boolean isConnecting() {
    return false;
  }

  /// The local health score: 0 while all responses arrive in time.
  default int unwell() {
    return 0;
  }

  /// How often this member was the first to suspect another of being dead.
  default long accusations() {
    return 0;
  }

  /// How often this member refuted a suspicion or a report of its death.
  default long denials() {
    return 0;
  }

  /// Adds a listener that is called, on any thread, when `peers` changes.
  void watch(Runnable listener);

  /// Replaces the connection to a live member that does not respond.
  default void renew(String to) {}

  /// Sends a frame on a best-effort basis.
  void send(String to, byte[] frame);

  /// Sets the receiver of frames, which is called on any thread.
  void receive(Receiver receiver);

  /// The peers that run but cannot be reached, sorted by address. One that is down or behind a
  /// partition is not among them. Thread-safe.
  default List<UnreachablePeer> unreachable() {
    return List.of();
  }

  /// Another member.
  ///
  /// @param address `host:port`, for display
  record Peer(String name, String address) {}

  /// Receives frames.
  @FunctionalInterface
  interface Receiver {
    /// Handles a frame.
    void received(String from, byte[] frame);
  }
}
