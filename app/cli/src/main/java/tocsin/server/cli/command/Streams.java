package tocsin.server.cli.command;

import tocsin.server.cli.output.TerminalStream;

import java.io.InputStream;
import java.io.PrintStream;

/// The standard streams of a subcommand. Printed text has its control characters escaped.
public record Streams(InputStream in, PrintStream out, PrintStream err) {
    public Streams {
        out = new TerminalStream(out);
        err = new TerminalStream(err);
    }
}
