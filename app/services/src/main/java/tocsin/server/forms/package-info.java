/// Remembers the console's forms that have been sent, so that each acts once in the whole cluster.
@NullMarked
package tocsin.server.forms;

import org.jspecify.annotations.NullMarked;
