package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import tocsin.mesh.wire.SharedSecret;
import tocsin.mesh.wire.Trust;
import tocsin.mesh.wire.Unproven;
import tocsin.server.flags.Options;
import tocsin.server.member.environment.StartException;

final class MeshTrustTest {
  @TempDir private Path folder;

  @Test
  void clearTextIsUsedOnlyOnLoopbackOrByRequest() throws StartException, IOException {
    assertThat(MeshTrust.of(security(Optional.empty(), false), InetAddress.getByName("::1"), false))
        .isSameAs(Trust.CLEAR_TEXT);
    for (String address : new String[] {"0.0.0.0", "10.0.0.1"}) {
      InetAddress listen = InetAddress.getByName(address);
      assertThat(MeshTrust.of(security(Optional.empty(), false), listen, false))
          .isInstanceOf(Unproven.class);
      assertThat(MeshTrust.of(security(Optional.empty(), true), listen, false))
          .isSameAs(Trust.CLEAR_TEXT);
    }
  }

  @Test
  void aSecretIsUsedAlsoWhereClearTextIsAllowed() throws StartException, IOException {
    Path secret = Files.writeString(folder.resolve("secret"), "a secret of some length\n");
    assertThat(
            MeshTrust.of(security(Optional.of(secret), true), InetAddress.getByName("::1"), false))
        .isInstanceOf(SharedSecret.class);
  }

  @Test
  void aByteOrderMarkIsRemoved() throws Exception {
    String secret = "a secret of some length";
    Path file = Files.writeString(folder.resolve("secret"), "\ufeff" + secret + "\r\n");
    assertThat(MeshTrust.secret(file)).isEqualTo(secret);

    Files.writeString(file, "\ufeff" + secret + "\r\n", StandardCharsets.UTF_16LE);
    assertThat(MeshTrust.secret(file)).isEqualTo(secret);
  }

  private static Options.MeshSecurity security(Optional<Path> secret, boolean clearText) {
    return new Options.MeshSecurity(Optional.empty(), secret.stream().toList(), clearText, false);
  }

  @Test
  void clearTextWithoutASecretLogsAWarning() throws Exception {
    var log = (Logger) LoggerFactory.getLogger(MeshTrust.class);
    var events = new ListAppender<ILoggingEvent>();
    events.start();
    log.setLevel(Level.WARN);
    log.addAppender(events);
    try {
      MeshTrust.of(security(Optional.empty(), true), InetAddress.getByName("0.0.0.0"), false);
    } finally {
      log.detachAppender(events);
      log.setLevel(null);
    }
    assertThat(events.list).singleElement().asString().contains("members are not authenticated");
  }
}
