/// Bytes in and out: growable output, bounded input, bit streams.
@NullMarked
package tocsin.storage.codec;

import org.jspecify.annotations.NullMarked;
