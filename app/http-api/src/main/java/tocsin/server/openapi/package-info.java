/// The OpenAPI description of all routes. Its sources are this package's YAML resources.
@NullMarked
package tocsin.server.openapi;

import org.jspecify.annotations.NullMarked;
