/// Confines queries to a scope. This package is not API.
@NullMarked
package tocsin.promql.internal;

import org.jspecify.annotations.NullMarked;
