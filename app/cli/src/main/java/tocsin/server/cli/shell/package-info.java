/// Shell completion and the manual page, generated from the command definitions.
@NullMarked
package tocsin.server.cli.shell;

import org.jspecify.annotations.NullMarked;
