/// Connects a member to its flags, its environment and its HTTP routes. Start at [Assembly].
@NullMarked
package tocsin.server.wiring;

import org.jspecify.annotations.NullMarked;
