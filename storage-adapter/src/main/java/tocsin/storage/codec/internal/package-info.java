/// The messages that remote write and remote read share. This package is not API.
@NullMarked
package tocsin.storage.codec.internal;

import org.jspecify.annotations.NullMarked;
