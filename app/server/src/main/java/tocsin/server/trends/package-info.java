/// Finds the recent values of alerts for their messages.
@NullMarked
package tocsin.server.trends;

import org.jspecify.annotations.NullMarked;
