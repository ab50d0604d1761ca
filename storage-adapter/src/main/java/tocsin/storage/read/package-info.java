/// The remote-read server and client.
@NullMarked
package tocsin.storage.read;

import org.jspecify.annotations.NullMarked;
