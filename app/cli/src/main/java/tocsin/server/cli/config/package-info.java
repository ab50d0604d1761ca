/// Subcommands that check and show configuration, routes and templates.
@NullMarked
package tocsin.server.cli.config;

import org.jspecify.annotations.NullMarked;
