/// The `backup` and `restore` subcommands, and their archive format.
@NullMarked
package tocsin.server.cli.backup;

import org.jspecify.annotations.NullMarked;
