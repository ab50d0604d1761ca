/// Deduplicates the samples of highly available Prometheus pairs by electing one replica of each.
@NullMarked
package tocsin.storage.ha;

import org.jspecify.annotations.NullMarked;
