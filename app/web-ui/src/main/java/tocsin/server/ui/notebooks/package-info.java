/// The pages that list, show and edit notebooks.
@NullMarked
package tocsin.server.ui.notebooks;

import org.jspecify.annotations.NullMarked;
