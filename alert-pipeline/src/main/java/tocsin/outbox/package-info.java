/// Destination queues, rate limits, destination health, and the replicated entries of undelivered
/// notifications.
@NullMarked
package tocsin.outbox;

import org.jspecify.annotations.NullMarked;
