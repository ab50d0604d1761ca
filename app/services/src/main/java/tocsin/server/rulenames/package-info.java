/// Finds rules by their names in files that did not load, or not whole.
@NullMarked
package tocsin.server.rulenames;

import org.jspecify.annotations.NullMarked;
