/// The notification log: what each integration was last sent about each group.
@NullMarked
package tocsin.nflog;

import org.jspecify.annotations.NullMarked;
