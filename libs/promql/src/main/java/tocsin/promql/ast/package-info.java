/// PromQL expressions as a sealed tree, and how they are written.
@NullMarked
package tocsin.promql.ast;

import org.jspecify.annotations.NullMarked;
