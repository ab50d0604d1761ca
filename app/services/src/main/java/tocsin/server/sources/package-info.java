/// What the API, the pages and explanations show about the senders of samples.
@NullMarked
package tocsin.server.sources;

import org.jspecify.annotations.NullMarked;
