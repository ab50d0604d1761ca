/// Confines queries to a scope. This package is not API.
@NullMarked
package tocsin.promql;

import org.jspecify.annotations.NullMarked;
