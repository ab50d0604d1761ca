/// Copies of configuration files in the data directory.
@NullMarked
package tocsin.files.internal;

import org.jspecify.annotations.NullMarked;
