package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.ClassPath;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.mesh.Mesh;
import tocsin.replica.MapSchema;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.server.environment.DataFormat;

/// What holds for every replicated map, however many are declared.
final class MapDeclarationsTest {
  @Test
  void theDataFormatHasEveryDeclaredMap() throws Exception {
    var declared = new ArrayList<String>();
    for (var info :
        ClassPath.from(getClass().getClassLoader()).getTopLevelClassesRecursive("tocsin")) {
      if (!info.getSimpleName().endsWith("Schema")) {
        continue;
      }
      for (Field field : info.load().getFields()) {
        if (field.getType() == MapSchema.class) {
          declared.add(((MapSchema<?, ?>) field.get(null)).name());
        }
      }
      for (Method method : info.load().getMethods()) {
        if (method.getName().equals("of")
            && Arrays.equals(method.getParameterTypes(), new Class<?>[] {Duration.class})) {
          declared.add(((MapSchema<?, ?>) method.invoke(null, Duration.ZERO)).name());
        }
      }
    }
    assertThat(DataFormat.maps())
        .map(MapSchema::name)
        .containsExactlyInAnyOrderElementsOf(declared);
  }

  @Test
  void whatAPageDependsOnIsAwaited() {
    assertThat(DataFormat.maps())
        .filteredOn(MapSchema::isAwaited)
        .map(MapSchema::name)
        .contains(
            "silences", "recurring-silences", "acks", "on-call-overrides", "on-call-calendars");
  }

  /// The values are those that releases have stored. A newer map has only the tests of its module.
  @Test
  void everyMergeIsCommutativeAssociativeAndIdempotent(@TempDir Path folder) throws IOException {
    var states = new ArrayList<Path>();
    for (Recording recording : Recording.values()) {
      for (String suffix : ReleasedMapsTest.suffixes(recording)) {
        states.add(
            recording
                .extract(suffix, Files.createTempDirectory(folder, ""))
                .data()
                .resolve("state"));
      }
    }
    for (MapSchema<?, ?> schema : DataFormat.maps()) {
      checkMerge(schema, states);
    }
  }

  private static <V> void checkMerge(MapSchema<?, V> schema, List<Path> states) throws IOException {
    var values = new ArrayList<V>();
    for (Path state : states) {
      if (Files.exists(state.resolve(schema.name()))) {
        Mesh.read(state.resolve(schema.name()), schema, (_, value) -> values.add(value));
      }
    }
    var random = new SplittableRandom(1);
    // A member gives no stamp twice.
    Supplier<Versioned<V>> entries =
        () ->
            new Versioned<>(
                values.get(random.nextInt(values.size())),
                new Stamp(random.nextLong(1L << 60), "m" + random.nextInt(3)));
    for (int i = 0; i < 200 && !values.isEmpty(); i++) {
      Versioned<V> a = entries.get();
      Versioned<V> b = entries.get();
      Versioned<V> c = entries.get();
      Versioned<V> ab = schema.merge(a, b);
      assertThat(ab)
          .as(schema.name())
          .isEqualTo(schema.merge(b, a))
          .isEqualTo(schema.merge(ab, ab));
      assertThat(schema.merge(ab, c))
          .as(schema.name())
          .isEqualTo(schema.merge(a, schema.merge(b, c)));
    }
  }
}
