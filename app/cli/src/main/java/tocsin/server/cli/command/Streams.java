package tocsin.server.cli.command;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import tocsin.server.cli.output.TerminalStream;

/// The standard streams of a subcommand. Printed text has its control characters escaped.
public record Streams(InputStream in, PrintStream out, PrintStream err) {
  public Streams {
    out = new TerminalStream(out);
    err = new TerminalStream(err);
  }

  /// Prints each warning on a line of the standard error.
  public void warn(List<?> warnings) {
    warnings.forEach(warning -> err.print("WARNING: " + warning + "\n"));
  }

  /// Prints warnings that do not fail `--strict`.
  public void advise(List<?> advisories) {
    advisories.forEach(advisory -> err.print("WARNING (advisory): " + advisory + "\n"));
  }
}
