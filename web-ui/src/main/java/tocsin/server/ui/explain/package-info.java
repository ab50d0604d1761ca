/// The explain and history pages.
@NullMarked
package tocsin.server.ui.explain;

import org.jspecify.annotations.NullMarked;
