/// What each team may use.
@NullMarked
package tocsin.quota;

import org.jspecify.annotations.NullMarked;
