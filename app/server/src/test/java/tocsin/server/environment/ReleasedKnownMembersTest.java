package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.mesh.wire.KnownMembers;

/// The file `known-members`, as a release left it after it had met one peer.
final class ReleasedKnownMembersTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          0.8.0, a35e84c030ce80307378a9b6bff0e4e0995cae23fd0eebe069d6acb7528bcc11, 127.0.0.1:18320, fff3b9a5b6bb0cc02e84bc6ef77c4ab066e30b548d84ab8cce90353d13d1f063, 1799444169276
          0.9.0, 0d3fe5d30c142bc01f88690af08e47531146bcff1240b20115e6eefa50caa9ea, 127.0.0.1:13768, bd327f4311ee87cb3221e5474431fef7e8d8ff2cfc038f23247d13f1ecac00d8, 1799552675899
          """)
  void aMemberKeepsItsKeyAndKnowsItsPeer(
      String release,
      String key,
      String address,
      String fingerprint,
      long seenMillis,
      @TempDir Path folder)
      throws Exception {
    var archive =
        getClass().getResource("/tocsin/server/release/data-" + release + "-incidents.zip");
    try (var zip = FileSystems.newFileSystem(Path.of(archive.toURI()))) {
      Files.copy(zip.getPath("data/known-members"), folder.resolve("known-members"));
    }
    Instant seen = Instant.ofEpochMilli(seenMillis);

    try (var file = KnownMembersFile.open(folder, "fixture", InstantSource.fixed(seen))) {
      assertThat(file.members().key()).isEqualTo(key);
      assertThat(file.members().all())
          .containsExactly(
              new KnownMembers.Member("peer", address, Optional.of(fingerprint), seen));
    }
  }
}
