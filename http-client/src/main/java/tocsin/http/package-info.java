/// Sending over HTTP: `http_config`, and what an answer means for the next attempt.
@NullMarked
package tocsin.http;

import org.jspecify.annotations.NullMarked;
