/// The JSON encoding of OTLP. This package is not API.
@NullMarked
package tocsin.storage.otlp.internal;

import org.jspecify.annotations.NullMarked;
