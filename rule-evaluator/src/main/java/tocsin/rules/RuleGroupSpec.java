package tocsin.rules;

import tocsin.rules.internal.time.Slots;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A validated rule group.
///
/// @param file the path as matched by its glob
/// @param interval empty for the global default
/// @param queryOffset empty for the global default
/// @param limit the maximum number of series or alerts for each rule; 0 for no limit
public record RuleGroupSpec(
        String file,
        String name,
        Optional<Duration> interval,
        Optional<Duration> queryOffset,
        int limit,
        List<RuleSpec> rules) {
    /// Copies the rules.
    public RuleGroupSpec {
        rules = List.copyOf(rules);
    }

    /// The group's key: `file;name`.
    public String key() {
        return file + ";" + name;
    }

    /// The first evaluation time at or after `from`.
    ///
    /// @param every the group's effective interval
    public Instant slotAtOrAfter(Instant from, Duration every) {
        Instant slot = Slots.of(file, name, every).atOrBefore(from);
        return slot.isBefore(from) ? slot.plus(every) : slot;
    }
}
