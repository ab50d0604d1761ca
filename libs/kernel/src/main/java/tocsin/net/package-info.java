/// Ports, URLs and TLS.
@NullMarked
package tocsin.net;

import org.jspecify.annotations.NullMarked;
