/// Decides which queued delivery of a destination may send next. This package is not API.
@NullMarked
package tocsin.outbox.internal;

import org.jspecify.annotations.NullMarked;
