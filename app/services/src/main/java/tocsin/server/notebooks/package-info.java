/// Notebooks and their replicated store.
@NullMarked
package tocsin.server.notebooks;

import org.jspecify.annotations.NullMarked;
