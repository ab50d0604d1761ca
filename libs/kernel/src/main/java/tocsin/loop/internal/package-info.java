/// Helpers for code that is confined to an event loop. This package is not API.
@NullMarked
package tocsin.loop.internal;

import org.jspecify.annotations.NullMarked;
