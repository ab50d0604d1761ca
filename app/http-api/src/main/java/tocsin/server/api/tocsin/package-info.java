/// Tocsin's own API under `/api/tocsin/v1`, and the service interfaces that it calls.
@NullMarked
package tocsin.server.api.tocsin;

import org.jspecify.annotations.NullMarked;
