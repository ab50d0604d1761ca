package tocsin.server.cli;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import tocsin.server.cli.command.Streams;

/// The result of running a subcommand in this process, without the user's default flags.
public record CliRun(int status, String out, String err) {
  public static CliRun of(String... arguments) {
    return of(ConfigDefaults.of(List.of()), "", arguments);
  }

  static CliRun of(ConfigDefaults defaults, String in, String... arguments) {
    return of(defaults, Optional.empty(), in, arguments);
  }

  /// Runs with a test's own server in place of the default local one.
  static CliRun beside(String localUrl, String... arguments) {
    return of(ConfigDefaults.of(List.of()), Optional.of(localUrl), "", arguments);
  }

  private static CliRun of(
      ConfigDefaults defaults, Optional<String> localUrl, String in, String... arguments) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var streams =
        new Streams(
            new ByteArrayInputStream(in.getBytes(StandardCharsets.UTF_8)),
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8));
    int status = Cli.run(streams, defaults, localUrl, arguments);
    return new CliRun(
        status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }
}
