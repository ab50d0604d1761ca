/// Applies the web configuration to the HTTP server: TLS, authentication, headers and the rate
/// limit. Changes take effect without a restart.
@NullMarked
package tocsin.server.http.security;

import org.jspecify.annotations.NullMarked;
