/// Immutable blocks of samples on disk, in Prometheus's format: written, read, merged.
@NullMarked
package tocsin.storage.block;

import org.jspecify.annotations.NullMarked;
