/// What was last told about each group, by each integration.
@NullMarked
package tocsin.nflog;

import org.jspecify.annotations.NullMarked;
