/// What the clients of remote storages share. This package is not API.
@NullMarked
package tocsin.storage.remote.internal;

import org.jspecify.annotations.NullMarked;
