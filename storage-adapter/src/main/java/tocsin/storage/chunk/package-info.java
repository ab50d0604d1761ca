/// Chunk encodings, compatible with Prometheus.
@NullMarked
package tocsin.storage.chunk;

import org.jspecify.annotations.NullMarked;
