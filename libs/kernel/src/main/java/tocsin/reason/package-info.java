/// The reasons that `explain` and `check rules` give.
@NullMarked
package tocsin.reason;

import org.jspecify.annotations.NullMarked;
