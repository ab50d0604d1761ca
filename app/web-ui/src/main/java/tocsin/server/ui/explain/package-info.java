/// The explain, history and noise pages.
@NullMarked
package tocsin.server.ui.explain;

import org.jspecify.annotations.NullMarked;
