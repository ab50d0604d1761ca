/// The API for recurring silences and the silence policy.
@NullMarked
package tocsin.server.api.silences;

import org.jspecify.annotations.NullMarked;
