/// Remote storages: queries through Prometheus's HTTP API, and remote write from a durable queue.
@NullMarked
package tocsin.storage.remote;

import org.jspecify.annotations.NullMarked;
