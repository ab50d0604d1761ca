package tocsin.server.environment;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.files.TextFiles;
import tocsin.mesh.wire.SharedSecret;
import tocsin.mesh.wire.Trust;
import tocsin.mesh.wire.Unproven;
import tocsin.server.flags.Options;
import tocsin.server.member.environment.StartException;

/// Chooses how members authenticate: by certificates, by a shared secret, or not at all.
/// Connections are unencrypted only on loopback or by explicit request.
final class MeshTrust {
  private static final Logger LOG = LoggerFactory.getLogger(MeshTrust.class);
  private static final String MANUAL = "/manual/guides/security.html#cluster-traffic";

  private MeshTrust() {}

  static Trust of(Options.MeshSecurity security, InetAddress listen, boolean hasLogin)
      throws StartException {
    if (security.tlsConfig().isPresent()) {
      return MeshTls.read(security.tlsConfig().get());
    }
    if (!security.secretFiles().isEmpty()) {
      return sharedSecret(security.secretFiles());
    }
    if (listen.isLoopbackAddress() && !security.clearText()) {
      return Trust.CLEAR_TEXT;
    }
    if (security.clearText()) {
      LOG.atWarn()
          .addKeyValue("manual", MANUAL)
          .log(
              "Cluster traffic is not encrypted, and members are not authenticated;"
                  + " set --cluster.secret-file or --cluster.tls-config");
      return Trust.CLEAR_TEXT;
    }
    if (!hasLogin) {
      LOG.atWarn()
          .addKeyValue("manual", MANUAL)
          .log(
              "Cluster traffic is encrypted, but members are not authenticated; set"
                  + " --cluster.secret-file or --cluster.tls-config");
    }
    return new Unproven();
  }

  private static Trust sharedSecret(List<Path> files) throws StartException {
    var secrets = new ArrayList<String>();
    for (Path file : files) {
      secrets.add(secret(file));
    }
    try {
      return SharedSecret.anyOf(secrets);
    } catch (GeneralSecurityException e) {
      throw new StartException("cannot use the cluster secret: " + e.getMessage(), e);
    }
  }

  static String secret(Path file) throws StartException {
    String secret;
    try {
      secret = TextFiles.read(file).strip();
    } catch (IOException e) {
      throw new StartException("cannot read " + file + ": " + e, e);
    }
    if (secret.length() < SharedSecret.SHORTEST) {
      throw new StartException(
          "%s: a shared secret needs at least %d characters"
              .formatted(file, SharedSecret.SHORTEST));
    }
    return secret;
  }
}
