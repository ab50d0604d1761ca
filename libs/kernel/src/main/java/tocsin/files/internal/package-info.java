/// Copies of configuration files in the data directory. This package is not API.
@NullMarked
package tocsin.files.internal;

import org.jspecify.annotations.NullMarked;
