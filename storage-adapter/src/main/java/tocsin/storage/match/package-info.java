/// Evaluates label matchers on an inverted index.
@NullMarked
package tocsin.storage.match;

import org.jspecify.annotations.NullMarked;
