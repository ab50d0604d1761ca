/// The `query` and `promql` subcommands.
@NullMarked
package tocsin.server.cli.query;

import org.jspecify.annotations.NullMarked;
