/// The newest samples, in memory: series, their chunks, and the index of labels.
@NullMarked
package tocsin.storage.head;

import org.jspecify.annotations.NullMarked;
