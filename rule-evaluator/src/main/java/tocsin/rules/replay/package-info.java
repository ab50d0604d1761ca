/// Rules run over history in virtual time.
@NullMarked
package tocsin.rules.replay;

import org.jspecify.annotations.NullMarked;
