package tocsin.rules.replicated;

import java.time.Instant;

/// The rules of a group, and a time since which it has been evaluated with them.
public record RulesVersion(long rulesHash, Instant since) {}
