/// Metrics of the process, its event loops and the cluster, and the self-scrape.
@NullMarked
package tocsin.server.metrics;

import org.jspecify.annotations.NullMarked;
