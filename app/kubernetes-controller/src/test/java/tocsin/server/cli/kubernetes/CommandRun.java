package tocsin.server.cli.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import tocsin.server.cli.Cli;
import tocsin.server.cli.command.Streams;

/// The result of running a subcommand in this process.
record CommandRun(int status, String out, String err) {
  static CommandRun of(String... arguments) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var streams =
        new Streams(
            InputStream.nullInputStream(),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8));
    int status = Cli.runIsolated(streams, arguments);
    return new CommandRun(status, out.toString(UTF_8), err.toString(UTF_8));
  }
}
