package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.mesh.wire.KnownMembers;

/// The file `known-members`, as a release left it after it had met one peer.
final class ReleasedKnownMembersTest {
  @Test
  void aMemberKeepsItsKeyAndKnowsItsPeer(@TempDir Path folder) throws Exception {
    var archive = getClass().getResource("/tocsin/server/release/data-0.8.0-incidents.zip");
    try (var zip = FileSystems.newFileSystem(Path.of(archive.toURI()))) {
      Files.copy(zip.getPath("data/known-members"), folder.resolve("known-members"));
    }
    Instant seen = Instant.ofEpochMilli(1_799_444_169_276L);

    try (var file = KnownMembersFile.open(folder, "fixture", InstantSource.fixed(seen))) {
      assertThat(file.members().key())
          .isEqualTo("a35e84c030ce80307378a9b6bff0e4e0995cae23fd0eebe069d6acb7528bcc11");
      assertThat(file.members().all())
          .containsExactly(
              new KnownMembers.Member(
                  "peer",
                  "127.0.0.1:18320",
                  Optional.of("fff3b9a5b6bb0cc02e84bc6ef77c4ab066e30b548d84ab8cce90353d13d1f063"),
                  seen));
    }
  }
}
