/// File patterns and text encodings of configuration files.
@NullMarked
package tocsin.files;

import org.jspecify.annotations.NullMarked;
