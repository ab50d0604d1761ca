/// What blocks, the store and replication share about damaged blocks. This package is not API.
@NullMarked
package tocsin.storage.internal;

import org.jspecify.annotations.NullMarked;
