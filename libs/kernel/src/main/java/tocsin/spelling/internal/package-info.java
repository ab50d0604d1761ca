/// Corrections of mistyped words. This package is not API.
@NullMarked
package tocsin.spelling.internal;

import org.jspecify.annotations.NullMarked;
