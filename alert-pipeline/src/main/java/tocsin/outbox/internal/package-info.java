/// Decides which queued delivery of a destination may send next. This package is not API.
///
/// | Rule | Reason |
/// |---|---|
/// | Groups with a firing alert go before groups that have resolved | A backlog does not delay new pages |
/// | First attempts go before retries, but pass a retry only three times in a row | Neither waits for all of the others |
/// | Targets take turns | A storm for one team does not delay another |
/// | A failure halves the concurrency of its target, and a response doubles it | A target that is down is not flooded |
/// | Retries in flight do not count against a first attempt | A target that is down gets at most one retry and one first attempt at a time |
/// | A templated target gets a permit only while it holds fewer than are free, and all their retries get at most half | Requests that hang leave room for other targets |
///
/// A backoff ends when its notification gets another target.
///
/// Members replicate `Retry-After` pauses, and the outage of a destination without a templated URL.
/// Each member counts the failures of templated targets alone.
///
/// A member with a success in the last minute ignores its peers' failures.
@NullMarked
package tocsin.outbox.internal;

import org.jspecify.annotations.NullMarked;
