/// The HTTP client: `http_config`, destination rules and the classification of responses.
@NullMarked
package tocsin.http;

import org.jspecify.annotations.NullMarked;
