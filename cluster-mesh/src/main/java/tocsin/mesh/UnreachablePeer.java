package tocsin.mesh;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/// A peer that runs, but with which this member cannot exchange state.
///
/// @param name empty if the peer was rejected before it gave its name
/// @param address the `host:port` that was dialled
/// @param detail the name of the member that answered instead, or the error; may be empty
/// @param duration for how long it has been so
public record UnreachablePeer(
    Optional<String> name, String address, Cause cause, String detail, Duration duration) {

  /// Why a peer cannot be reached.
  public enum Cause {
    /// Its advertised address leads to the member that dials it, as that of a bridge does.
    LEADS_TO_SELF,
    /// Its advertised address leads to a third member.
    LEADS_TO_OTHER_MEMBER,
    /// No member answers at its advertised address.
    NO_CONNECTION,
    /// It accepts connections, but its replies, for which it dials this member, do not arrive.
    NO_REPLY,
    /// Its certificate is trusted, but is not valid for its address or its member name.
    CERTIFICATE_NAME,
    /// The TLS handshake fails for another reason.
    TLS,
    /// It has another cluster label.
    LABEL;

    /// The value in the API and the log.
    public String code() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// What is wrong and what to do, for people.
  public String message() {
    String peer = name.orElse("The peer");
    String aside = detail.isEmpty() ? "" : " (" + detail + ")";
    return switch (cause) {
      case LEADS_TO_SELF ->
          "%s advertises %s, which leads back to this member. ".formatted(peer, address)
              + "Set its --cluster.advertise-address";
      case LEADS_TO_OTHER_MEMBER ->
          "%s advertises %s, where %s answers. ".formatted(peer, address, detail)
              + "Set its --cluster.advertise-address";
      case NO_CONNECTION ->
          "%s is running, but does not answer at %s%s. ".formatted(peer, address, aside)
              + "Check its --cluster.advertise-address and the firewall";
      case NO_REPLY ->
          "%s accepts connections at %s, but its replies do not arrive. ".formatted(peer, address)
              + "Check its log, and this member's --cluster.advertise-address";
      case CERTIFICATE_NAME ->
          "%s at %s has a certificate without the right name%s. ".formatted(peer, address, aside)
              + "Add the name, or check server_name in --cluster.tls-config";
      case TLS ->
          "%s at %s fails the TLS handshake%s. ".formatted(peer, address, aside)
              + "Check that both members have the same secret or CA";
      case LABEL -> "%s at %s has another --cluster.label".formatted(peer, address);
    };
  }
}
