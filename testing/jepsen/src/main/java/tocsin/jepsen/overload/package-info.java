/// Floods real members beyond their memory, and checks that they keep paging.
@NullMarked
package tocsin.jepsen.overload;

import org.jspecify.annotations.NullMarked;
