/// The embedded store: one folder, opened once.
@NullMarked
package tocsin.storage.local;

import org.jspecify.annotations.NullMarked;
