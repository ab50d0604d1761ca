package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.mesh.Mesh;
import tocsin.replica.MapSchema;
import tocsin.server.environment.DataFormat;

/// A map that is empty in all fixtures of a release is guarded by no test.
final class ReleasedMapsTest {
  private static final List<String> OF_0_4_0 =
      List.of("", "-backlog", "-lag", "-on-call", "-history");
  private static final List<String> OF_0_5_0 =
      List.of("", "-backlog", "-lag", "-on-call", "-history", "-mail", "-sources");
  private static final List<String> OF_0_6_0 =
      List.of("", "-backlog", "-lag", "-on-call", "-history", "-mail", "-sources", "-recovery");
  private static final List<String> OF_0_7_0 =
      Stream.concat(OF_0_6_0.stream(), Stream.of("-variables")).toList();
  private static final List<String> OF_0_8_0 =
      Stream.concat(OF_0_7_0.stream(), Stream.of("-incidents")).toList();
  private static final List<String> OF_0_9_0 =
      Stream.concat(OF_0_8_0.stream(), Stream.of("-events", "-replicas")).toList();

  static List<String> suffixes(Recording recording) {
    return recording.byRelease(OF_0_4_0, OF_0_5_0, OF_0_6_0, OF_0_7_0, OF_0_8_0, OF_0_9_0);
  }

  @ParameterizedTest
  @EnumSource
  void everyMapOfTheReleaseHasAnEntryThatThisVersionDecodes(
      Recording recording, @TempDir Path folder) throws IOException {
    var released = new TreeSet<String>();
    var filled = new TreeSet<String>();
    for (String suffix : suffixes(recording)) {
      Path into = Files.createDirectory(folder.resolve("fixture" + suffix));
      Path state = recording.extract(suffix, into).data().resolve("state");
      // The release has left a directory for each of its maps, even an empty one.
      List<String> maps = List.of(state.toFile().list());
      released.addAll(maps);
      for (MapSchema<?, ?> schema : DataFormat.maps()) {
        String name = schema.name();
        if (maps.contains(name)) {
          assertThat(Mesh.read(state.resolve(name), schema, (_, _) -> filled.add(name)))
              .as("corrupt bytes in %s of %s", name, recording + suffix)
              .isZero();
        }
      }
    }
    assertThat(released).hasSize(recording.byRelease(39, 40, 41, 42, 49, 50));
    assertThat(filled).containsExactlyElementsOf(released);
  }
}
