/// Helpers for times. This package is not API.
@NullMarked
package tocsin.duration.internal;

import org.jspecify.annotations.NullMarked;
