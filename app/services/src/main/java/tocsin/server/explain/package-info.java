/// Explanations, history searches and the noise report, as the API and the pages share them.
@NullMarked
package tocsin.server.explain;

import org.jspecify.annotations.NullMarked;
