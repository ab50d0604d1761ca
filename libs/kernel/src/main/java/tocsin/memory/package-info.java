/// The memory budget, from which components reserve bytes before they allocate them.
@NullMarked
package tocsin.memory;

import org.jspecify.annotations.NullMarked;
