/// Pure functions that decide what one integration should be sent about one group, and why.
@NullMarked
package tocsin.notify.plan;

import org.jspecify.annotations.NullMarked;
