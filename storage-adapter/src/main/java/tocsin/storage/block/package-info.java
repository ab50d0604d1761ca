/// Reads, writes and compacts immutable blocks in Prometheus's format.
@NullMarked
package tocsin.storage.block;

import org.jspecify.annotations.NullMarked;
