/// Runs of samples, compressed bit for bit as Prometheus does.
@NullMarked
package tocsin.storage.chunk;

import org.jspecify.annotations.NullMarked;
