/// What all TLS clients do differently from Java's defaults. This package is not API.
@NullMarked
package tocsin.tls.internal;

import org.jspecify.annotations.NullMarked;
