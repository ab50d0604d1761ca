/// The `on-call` subcommands.
@NullMarked
package tocsin.server.cli.oncall;

import org.jspecify.annotations.NullMarked;
