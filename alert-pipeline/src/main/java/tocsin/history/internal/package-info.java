/// Rejections in the history. This package is not API.
@NullMarked
package tocsin.history.internal;

import org.jspecify.annotations.NullMarked;
