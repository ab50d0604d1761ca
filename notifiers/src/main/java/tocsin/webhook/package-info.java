/// The webhook integration.
@NullMarked
package tocsin.webhook;

import org.jspecify.annotations.NullMarked;
