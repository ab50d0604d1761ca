/// The Opsgenie integration.
@NullMarked
package tocsin.opsgenie;

import org.jspecify.annotations.NullMarked;
