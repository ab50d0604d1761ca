package tocsin.rules.replicated;

import java.time.Instant;

/// A group's owner, in the format of release 0.1.0.
///
/// @param since when the entry was written
public record GroupPlace(String member, Instant since) {}
