/// What subcommands share: global flags, argument parsing, file access and API clients.
@NullMarked
package tocsin.server.cli.command;

import org.jspecify.annotations.NullMarked;
