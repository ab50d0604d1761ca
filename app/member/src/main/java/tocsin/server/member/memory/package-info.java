/// The watch on the memory budget.
@NullMarked
package tocsin.server.member.memory;

import org.jspecify.annotations.NullMarked;
