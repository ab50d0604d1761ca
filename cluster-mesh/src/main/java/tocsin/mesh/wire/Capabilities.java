package tocsin.mesh.wire;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// Negotiates optional protocol features with peers. Thread-safe.
///
/// Release 0.1.0 rejects a greeting with another version or an extra field, but answers a request
/// on an unknown subject with `NO_LISTENER`. So each side announces its capabilities in a request
/// that directly follows the greetings. The peer either sends its own announcement or answers
/// `NO_LISTENER`, which means that it has none.
///
/// An announcement is a list of names separated by commas. Unknown names are ignored. The latest
/// negotiation with a peer applies, so a stale connection cannot hide a rollback.
final class Capabilities {
  private static final String SUBJECT = "tocsin-capabilities";

  /// Other requests count up from 1.
  private static final long REQUEST_ID = -1;

  private static final int MAX_BYTES = 16 << 10;
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]*");

  private final Set<String> local;

  /// By peer name. An entry is removed when its last connection closes.
  private final ConcurrentHashMap<String, Negotiated> peers = new ConcurrentHashMap<>();

  private record Negotiated(Set<String> shared, Set<Stream> connections) {}

  Capabilities(Set<String> local) {
    for (String name : local) {
      if (!NAME.matcher(name).matches()) {
        throw new IllegalArgumentException("capability \"" + name + "\" must match " + NAME);
      }
    }
    checkSize(encode(local));
    this.local = Set.copyOf(local);
  }

  private static byte[] encode(Set<String> names) {
    return String.join(",", new TreeSet<>(names)).getBytes(StandardCharsets.UTF_8);
  }

  /// The announcement for one connection, with the credential of the [Gate].
  Message announcement(String credential) {
    var names = new HashSet<>(local);
    names.add(credential);
    return new Message.Request(REQUEST_ID, SUBJECT, encode(names));
  }

  /// The names in a message, if it is an announcement.
  static Optional<List<String>> announcedBy(Message message) {
    if (message instanceof Message.Request request && request.subject().equals(SUBJECT)) {
      checkSize(request.content());
      return Optional.of(
          List.of(new String(request.content(), StandardCharsets.UTF_8).split(",", -1)));
    }
    return Optional.empty();
  }

  /// Handles a message if it is part of the negotiation, and returns whether it was.
  boolean handle(String peer, Stream connection, Message message) {
    Optional<List<String>> announced = announcedBy(message);
    if (announced.isPresent()) {
      var shared = new HashSet<>(local);
      shared.retainAll(announced.get());
      negotiated(peer, connection, shared);
      return true;
    }
    if (message instanceof Message.Answer response && response.id() == REQUEST_ID) {
      if (response.outcome() == Message.Outcome.NO_LISTENER) {
        negotiated(peer, connection, Set.of());
      }
      return true;
    }
    return false;
  }

  private static void checkSize(byte[] names) {
    if (names.length > MAX_BYTES) {
      throw new IllegalArgumentException("capability list exceeds " + MAX_BYTES + " bytes");
    }
  }

  private void negotiated(String peer, Stream connection, Set<String> shared) {
    peers.compute(
        peer,
        (_, before) -> {
          Set<Stream> connections = before == null ? new HashSet<>() : before.connections();
          connections.add(connection);
          return new Negotiated(shared, connections);
        });
  }

  void closed(Stream connection) {
    for (String peer : peers.keySet()) {
      peers.computeIfPresent(
          peer,
          (_, negotiated) -> {
            negotiated.connections().remove(connection);
            return negotiated.connections().isEmpty() ? null : negotiated;
          });
    }
  }

  boolean supports(String peer, String capability) {
    Negotiated negotiated = peers.get(peer);
    return negotiated != null && negotiated.shared().contains(capability);
  }

  boolean isNegotiated(String peer) {
    return peers.containsKey(peer);
  }
}
