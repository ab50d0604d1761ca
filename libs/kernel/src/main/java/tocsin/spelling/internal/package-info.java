/// Corrections of mistyped words.
@NullMarked
package tocsin.spelling.internal;

import org.jspecify.annotations.NullMarked;
