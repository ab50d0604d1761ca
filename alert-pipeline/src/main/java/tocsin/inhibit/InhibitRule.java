package tocsin.inhibit;

import tocsin.labels.Labels;
import tocsin.labels.Matcher;

import java.util.List;

/// Mutes target alerts while a source alert fires that has the same values for the `equal` labels.
/// A label that is missing from both counts as equal.
///
/// An alert that matches both sides is inhibited only by a source that is not also a target, so it
/// cannot inhibit itself.
///
/// @param name for display; may be empty, and need not be unique
/// @param source an empty list matches every alert
/// @param target an empty list matches every alert
public record InhibitRule(
        String name, List<Matcher> source, List<Matcher> target, List<String> equal) {
    /// Copies the lists.
    public InhibitRule {
        source = List.copyOf(source);
        target = List.copyOf(target);
        equal = equal.stream().distinct().toList();
    }

    /// Whether the labels satisfy the source matchers.
    public boolean isSource(Labels labels) {
        return Matcher.all(source, labels);
    }

    /// Whether the labels satisfy the target matchers.
    public boolean isTarget(Labels labels) {
        return Matcher.all(target, labels);
    }

    /// The values of the `equal` labels, in the rule's order.
    public List<String> common(Labels labels) {
        return switch (equal.size()) {
            case 0 -> List.of();
            case 1 -> List.of(labels.get(equal.getFirst()));
            case 2 -> List.of(labels.get(equal.get(0)), labels.get(equal.get(1)));
            default -> equal.stream().map(labels::get).toList();
        };
    }
}
