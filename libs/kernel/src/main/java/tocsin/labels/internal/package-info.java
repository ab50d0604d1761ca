/// Checks of matchers. This package is not API.
@NullMarked
package tocsin.labels.internal;

import org.jspecify.annotations.NullMarked;
