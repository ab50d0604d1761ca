/// Samples from outside: remote write, and what it is made of.
@NullMarked
package tocsin.storage.ingest;

import org.jspecify.annotations.NullMarked;
