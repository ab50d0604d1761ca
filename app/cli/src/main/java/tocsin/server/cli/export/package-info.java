/// The `export` subcommand.
@NullMarked
package tocsin.server.cli.export;

import org.jspecify.annotations.NullMarked;
