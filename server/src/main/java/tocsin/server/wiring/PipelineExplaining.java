package tocsin.server.wiring;

import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.Explanation;
import tocsin.server.api.tocsin.Explaining;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// What explaining asks, asked of the pipeline on its loop, and of the history off it.
public final class PipelineExplaining implements Explaining {
    private final PipelinePart part;

    /// Answers from this pipeline.
    public PipelineExplaining(PipelinePart part) {
        this.part = part;
    }

    private <T> T ask(Function<AlertPipeline, T> question) throws InterruptedException {
        try {
            return part.loop().ask(() -> question.apply(part.pipeline())).get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public Optional<Explanation> explain(Fingerprint alert, List<Event> events)
            throws InterruptedException {
        return ask(pipeline -> pipeline.explain(alert, events));
    }

    @Override
    public List<Event> history(Predicate<Event> wanted, int most) {
        // What another member told is written down when it is heard of, which may be late.
        return part.pipeline().history().find(wanted, most).stream()
                .sorted(Comparator.comparing(Event::at))
                .toList();
    }

    @Override
    public Set<Fingerprint> known(Predicate<Labels> wanted) throws InterruptedException {
        return ask(pipeline -> pipeline.views().all()).stream()
                .filter(alert -> wanted.test(alert.labels()))
                .sorted(Comparator.comparing(Alert::startsAt).reversed())
                .map(Alert::fingerprint)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
