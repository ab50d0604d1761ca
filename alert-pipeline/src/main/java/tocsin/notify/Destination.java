package tocsin.notify;

import java.time.Instant;
import tocsin.outbox.DeliveryPolicy;
import tocsin.outbox.Health;
import tocsin.outbox.IntegrationId;

/// The state of one integration, as this member sees it.
///
/// @param queued the number of groups in this member's queue
/// @param pausedUntil the end of a `Retry-After` pause; in the past if there is none
public record Destination(
    IntegrationId place, DeliveryPolicy terms, Health health, int queued, Instant pausedUntil) {}
