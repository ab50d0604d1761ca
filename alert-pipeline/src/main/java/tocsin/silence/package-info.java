/// What people muted, by matchers and for a time.
@NullMarked
package tocsin.silence;

import org.jspecify.annotations.NullMarked;
