package tocsin.oncall;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.function.BiPredicate;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;

/// What the timers of steps need to know of a flush. A held alert is in neither set.
///
/// @param firing the alerts for which steps may be sent
/// @param muted the firing alerts that are muted
/// @param interval the time between the group's flushes
/// @param refresh how often to rewrite unchanged timers, so that they do not expire
/// @param isRouted whether an alert is in the receiver's group with a given key
public record GroupFlush(
    String group,
    String receiver,
    Set<Fingerprint> firing,
    Set<Fingerprint> muted,
    Instant scheduled,
    Duration interval,
    Duration refresh,
    BiPredicate<Alert, String> isRouted) {}
