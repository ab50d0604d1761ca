/// Remote read, both ends: other servers read this store, and a store elsewhere is a source of
/// series here.
@NullMarked
package tocsin.storage.read;

import org.jspecify.annotations.NullMarked;
