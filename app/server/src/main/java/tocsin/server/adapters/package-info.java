/// Implements the interfaces of the APIs and the console over a member.
@NullMarked
package tocsin.server.adapters;

import org.jspecify.annotations.NullMarked;
