package tocsin.jepsen.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// A member's adjustable wall clock. A preloaded library, compiled with gcc, adds the offset stored
/// in a file.
public final class WallClock {
  private static final String LIBRARY = "clock.so";

  private final Path library;
  private final Path file;

  /// Creates a clock without an offset, with its files in `folder`.
  public WallClock(Path folder, String member) {
    library = folder.resolve(LIBRARY);
    file = folder.resolve(member + ".clock");
    if (!Files.exists(library)) {
      compile(library);
    }
    set(Duration.ZERO);
  }

  /// The reason why clocks cannot be set, if any.
  public static Optional<String> impossible() {
    return Commands.find("gcc").isPresent()
        ? Optional.empty()
        : Optional.of("gcc is not installed");
  }

  private static void compile(Path library) {
    Path source = library.resolveSibling("clock.c");
    try (var in = WallClock.class.getResourceAsStream("clock.c")) {
      Files.copy(Objects.requireNonNull(in, "clock.c"), source);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Commands.run(
            List.of("gcc", "-O2", "-shared", "-fPIC", "-o", library.toString(), source.toString()))
        .required();
  }

  /// The environment that makes a process use this clock.
  public Map<String, String> environment() {
    return Map.of("LD_PRELOAD", library.toString(), "TOCSIN_CLOCK", file.toString());
  }

  /// Sets the offset from the true time.
  public void set(Duration ahead) {
    var value = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
    value.putLong(ahead.toNanos()).flip();
    // In place: the process has mapped this very file.
    try (var out = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      out.write(value, 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
