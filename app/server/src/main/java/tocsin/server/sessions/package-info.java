/// The console's sessions that have been ended.
@NullMarked
package tocsin.server.sessions;

import org.jspecify.annotations.NullMarked;
