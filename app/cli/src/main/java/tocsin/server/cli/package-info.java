/// The subcommands: those of `amtool` and `promtool`, with the same flags, output and exit codes,
/// and Tocsin's own. Start at [Cli].
@NullMarked
package tocsin.server.cli;

import org.jspecify.annotations.NullMarked;
