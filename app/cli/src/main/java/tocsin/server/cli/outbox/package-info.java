/// The `outbox` and `receiver` subcommands.
@NullMarked
package tocsin.server.cli.outbox;

import org.jspecify.annotations.NullMarked;
