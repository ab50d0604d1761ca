/// Reads a server's files together, for its start, its reloads, checks and tests.
@NullMarked
package tocsin.server.files;

import org.jspecify.annotations.NullMarked;
