/// The query page and its plots.
@NullMarked
package tocsin.server.ui.graph;

import org.jspecify.annotations.NullMarked;
