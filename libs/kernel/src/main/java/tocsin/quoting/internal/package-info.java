/// Go's quoted strings, for labels and templates. This package is not API.
@NullMarked
package tocsin.quoting.internal;

import org.jspecify.annotations.NullMarked;
