/// Serves the manual that the build has rendered.
@NullMarked
package tocsin.server.ui.manual;

import org.jspecify.annotations.NullMarked;
