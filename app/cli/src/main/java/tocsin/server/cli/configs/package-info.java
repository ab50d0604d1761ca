/// Subcommands for the rule groups and Alertmanager configurations that a server stores.
@NullMarked
package tocsin.server.cli.configs;

import org.jspecify.annotations.NullMarked;
