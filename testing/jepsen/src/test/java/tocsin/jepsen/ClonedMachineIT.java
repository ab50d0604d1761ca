package tocsin.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Waiting;

/// A disk image keeps the inode number by which a copied data directory is known. A hard link
/// stands in for that.
@Tag("long")
@Jvms(2)
final class ClonedMachineIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @Test
  void theCloneTakesANewNameAndJoinsItsOriginal(@TempDir Path folder) throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("alertmanager.yml"), "{route: {receiver: a}, receivers: [{name: a}]}");
    List<Host> hosts = Collections.nCopies(2, Host.LOOPBACK);
    try (var cluster = Cluster.on(hosts, new Product.Tocsin(List.of()), folder, config)) {
      Member original = cluster.member(0);
      Member clone = cluster.member(1);
      original.start();
      original.awaitReady(TIMEOUT);
      original.daemon().terminate();
      String name = name(original);
      Files.createDirectories(clone.folder());
      Files.createLink(nameFile(clone), nameFile(original));
      Files.copy(
          original.folder().resolve("member-address"), clone.folder().resolve("member-address"));

      original.start();
      clone.start();
      original.awaitReady(TIMEOUT);
      Waiting.until("they meet", TIMEOUT, () -> original.peersSeen() == 2);
      cluster.awaitWhole();

      assertThat(name(original)).isEqualTo(name);
      assertThat(name(clone)).isNotEqualTo(name);
      assertThat(clone.daemon().output()).contains("starting again with a new name");
    }
  }

  private static Path nameFile(Member member) {
    return member.folder().resolve("member-name");
  }

  private static String name(Member member) throws IOException {
    return Files.readAllLines(nameFile(member)).getFirst();
  }
}
