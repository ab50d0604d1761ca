package tocsin.server.explain.path;

import static tocsin.pipeline.DeliveryStatus.time;

import tocsin.labels.Labels;
import tocsin.server.explain.path.Finding.Weight;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Says where an alert comes from, and what keeps it firing.
record OriginTrace(TracedAlert alert, List<Episode> others) {
    /// A sender that refreshes its alerts gives them a nearer end.
    private static final Duration DISTANT_END = Duration.ofMinutes(30);

    /// An alert that starts this close to the end of a similar one has replaced it.
    private static final Duration REPLACED_WITHIN = Duration.ofMinutes(5);

    List<Finding> findings() {
        return Stream.of(
                        posted(),
                        expired(),
                        replaced().map(text -> Stage.ALERT.decided(text).weighing(Weight.POSSIBLE)))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Finding> posted() {
        if (alert.latest().stream().noneMatch(TracedAlert::isPosting)) {
            return Optional.empty();
        }
        String posted =
                "It was posted to the API, and not raised by a rule here"
                        + alert.stored()
                                .flatMap(found -> Words.generator(found.alert().alert()))
                                .map(host -> "; its rule runs on " + host)
                                .orElse("");
        return alert.current()
                .map(found -> found.alert().alert().endsAt())
                .filter(alert.at().plus(DISTANT_END)::isBefore)
                .map(end ->
                        "it fires until its endsAt, "
                                + time(end)
                                + ", unless its sender resolves it")
                .map(clause ->
                        Stage.ALERT
                                .decided(posted + "; " + clause)
                                .weighing(Weight.ORDINARY, clause))
                .or(() -> Optional.of(Stage.ALERT.decided(posted)));
    }

    private Optional<Finding> expired() {
        String cause = "its sender did not refresh it before its endsAt or resolve_timeout";
        return Optional.of(
                        Stage.ALERT
                                .decided("It counts as resolved, because " + cause)
                                .weighing(Weight.DECISIVE, cause))
                .filter(_ -> alert.hasExpired());
    }

    private static boolean endedAround(Episode other, Instant time) {
        return other.end()
                .map(end -> Duration.between(time, end))
                .filter(gap -> gap.abs().compareTo(REPLACED_WITHIN) < 0)
                .filter(gap -> gap.compareTo(Duration.between(other.start(), time)) < 0)
                .isPresent();
    }

    private Optional<String> replaced() {
        Labels own = alert.labels();
        Instant start = alert.start();
        return others.stream()
                .filter(each ->
                        endedAround(each, start)
                                && each.labels()
                                        .get(Labels.ALERT_NAME)
                                        .equals(own.get(Labels.ALERT_NAME)))
                .filter(each -> Words.differing(own, each.labels()).size() == 1)
                .findFirst()
                .map(other -> {
                    String label = Words.differing(own, other.labels()).getFirst();
                    return "With %s, it is another alert than the one with %s that ended at %s"
                            .formatted(
                                    Words.label(own, label),
                                    Words.label(other.labels(), label),
                                    time(other.end().orElseThrow()));
                });
    }
}
