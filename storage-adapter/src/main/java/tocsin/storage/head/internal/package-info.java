/// What the head shares with the rest of the store. This package is not API.
@NullMarked
package tocsin.storage.head.internal;

import org.jspecify.annotations.NullMarked;
