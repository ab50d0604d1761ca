/// The browsable form of the OpenAPI description.
@NullMarked
package tocsin.server.ui.openapi;

import org.jspecify.annotations.NullMarked;
