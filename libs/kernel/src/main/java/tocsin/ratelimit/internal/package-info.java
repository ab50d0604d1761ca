/// Rate limiting. This package is not API.
@NullMarked
package tocsin.ratelimit.internal;

import org.jspecify.annotations.NullMarked;
