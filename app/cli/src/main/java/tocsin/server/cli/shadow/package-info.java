/// The `shadow` subcommand.
@NullMarked
package tocsin.server.cli.shadow;

import org.jspecify.annotations.NullMarked;
