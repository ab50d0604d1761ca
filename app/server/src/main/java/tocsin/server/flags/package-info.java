/// The command line: flags as Alertmanager has them, in kingpin's manners, turned into valid
/// `Options`.
@NullMarked
package tocsin.server.flags;

import org.jspecify.annotations.NullMarked;
