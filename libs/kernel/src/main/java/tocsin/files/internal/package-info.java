/// Copies of configuration files in the data directory, and the wording of file errors. This
/// package is not API.
@NullMarked
package tocsin.files.internal;

import org.jspecify.annotations.NullMarked;
