package tocsin.server.cli.command;

import java.io.InputStream;
import java.io.PrintStream;

/// The standard streams of a subcommand.
public record Streams(InputStream in, PrintStream out, PrintStream err) {}
