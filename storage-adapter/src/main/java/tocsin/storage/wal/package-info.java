/// The write-ahead log, in Prometheus's format: segments, pages and checksummed record fragments.
@NullMarked
package tocsin.storage.wal;

import org.jspecify.annotations.NullMarked;
