/// The Pushover integration.
@NullMarked
package tocsin.pushover;

import org.jspecify.annotations.NullMarked;
