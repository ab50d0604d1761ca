/// Reads `--web.config.file`: TLS, users, roles, headers and the rate limit.
@NullMarked
package tocsin.config.web;

import org.jspecify.annotations.NullMarked;
