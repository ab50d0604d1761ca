/// What a replay needs to know about remote storages. This package is not API.
///
/// - A `query` storage evaluates a rule itself, up to 1,920 times in one range query. If the rule
///   also reads what a replayed rule records, Tocsin evaluates it, and fetches the other samples
///   for up to 240 evaluations at once. The query API hides stale markers, so a series that ended
///   then stays for up to 5 more minutes.
/// - A request that is too large is repeated with a shorter range. A server that fails eight times
///   in a row is not asked again, and a warning names each rule that failed.
@NullMarked
package tocsin.rules.replay.internal;

import org.jspecify.annotations.NullMarked;
