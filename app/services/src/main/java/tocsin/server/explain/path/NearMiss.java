package tocsin.server.explain.path;

import static java.util.stream.Collectors.joining;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Something that would have applied to an alert, but for a few conditions.
///
/// Each stage lists its candidates with the conditions that failed. Only [#closest] decides which
/// of them are worth showing.
///
/// @param subject starts the sentence
/// @param held the number of its conditions that held
record NearMiss(String subject, List<Unmet> unmet, int held) {
    /// Nothing with more failed conditions is near.
    static final int MAX_UNMET = 2;

    private static final int MAX_SHOWN = 3;

    static final Comparator<NearMiss> ORDER =
            Comparator.comparing((NearMiss each) -> !each.isSlight())
                    .thenComparingInt(each -> each.unmet.size())
                    .thenComparingInt(each -> -each.held);

    boolean isSlight() {
        return unmet.stream().allMatch(Unmet::isSlight);
    }

    /// Whether one condition failed, or two slight ones.
    boolean isNear() {
        return unmet.size() == 1 || (unmet.size() == MAX_UNMET && isSlight());
    }

    /// The nearest few, where equally near ones keep their order. Those of which nothing held only
    /// fill a short list.
    static List<Finding> closest(Stage stage, Stream<NearMiss> candidates) {
        List<NearMiss> near = candidates.filter(NearMiss::isNear).distinct().sorted(ORDER).toList();
        long related = near.stream().filter(each -> each.isSlight() || each.held > 0).count();
        return near.stream()
                .limit(Math.clamp(related, MAX_SHOWN - 1, MAX_SHOWN))
                .map(each ->
                        stage.missed(each.text())
                                .leading(each.isSlight() && each.unmet.size() == 1))
                .toList();
    }

    String text() {
        return subject
                + " did not apply, because "
                + unmet.stream().map(Unmet::text).collect(joining(", and "));
    }
}
