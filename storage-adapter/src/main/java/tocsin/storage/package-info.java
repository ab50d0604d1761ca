/// The format of block names. This package is not API.
@NullMarked
package tocsin.storage;

import org.jspecify.annotations.NullMarked;
