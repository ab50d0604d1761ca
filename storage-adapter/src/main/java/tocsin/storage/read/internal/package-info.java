/// Federation: the newest samples in the exposition formats. This package is not API.
@NullMarked
package tocsin.storage.read.internal;

import org.jspecify.annotations.NullMarked;
