package tocsin.mesh.wire;

/// A process that keeps calling, and is not admitted.
///
/// @param host the address from which it connects
/// @param advertised the `host:port` that it claims; empty if that is malformed
/// @param lacksCertificate whether a certificate of the configured CA would admit it
public record ShutOutPeer(String host, String advertised, boolean lacksCertificate) {
  /// What is wrong, for people.
  public String cause() {
    return "A peer at %s%s is shut out of the cluster, because %s"
        .formatted(
            host,
            advertised.isEmpty() ? "" : ", which advertises " + advertised + ",",
            lacksCertificate
                ? "it has no certificate of the CA in --cluster.tls-config"
                : "this member has a login, and neither --cluster.peer nor"
                    + " --cluster.secret-file admits it");
  }

  /// What to do.
  public String advice() {
    return lacksCertificate
        ? "If it is a member, give it a certificate of that CA."
        : "If it is a member, add it to --cluster.peer, or give all members the same"
            + " --cluster.secret-file.";
  }
}
