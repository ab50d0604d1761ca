/// Loads the configuration files, detects changes and keeps the last valid version.
@NullMarked
package tocsin.server.reload;

import org.jspecify.annotations.NullMarked;
