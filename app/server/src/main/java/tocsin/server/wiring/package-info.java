/// Creates the components of a member and connects them. Start at [Assembly].
@NullMarked
package tocsin.server.wiring;

import org.jspecify.annotations.NullMarked;
