/// The log of the head, in Prometheus's format: segments of pages of checked record fragments.
@NullMarked
package tocsin.storage.wal;

import org.jspecify.annotations.NullMarked;
