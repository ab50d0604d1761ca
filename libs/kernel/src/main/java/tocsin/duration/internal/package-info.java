/// Helpers for times. Not part of the public API.
@NullMarked
package tocsin.duration.internal;

import org.jspecify.annotations.NullMarked;
