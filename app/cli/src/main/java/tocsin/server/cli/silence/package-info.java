/// The `silence` subcommands.
@NullMarked
package tocsin.server.cli.silence;

import org.jspecify.annotations.NullMarked;
