/// The embedded store, which combines the head, the WAL and the blocks.
@NullMarked
package tocsin.storage.local;

import org.jspecify.annotations.NullMarked;
