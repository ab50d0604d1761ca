/// Lenient URL parsing.
@NullMarked
package tocsin.url;

import org.jspecify.annotations.NullMarked;
