/// The `cluster` subcommands.
@NullMarked
package tocsin.server.cli.cluster;

import org.jspecify.annotations.NullMarked;
