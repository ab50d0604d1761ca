/// Quoting of text, and suggestions for misspelt names.
@NullMarked
package tocsin.text;

import org.jspecify.annotations.NullMarked;
