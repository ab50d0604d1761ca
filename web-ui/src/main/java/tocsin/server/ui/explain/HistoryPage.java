package tocsin.server.ui.explain;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import tocsin.history.Event;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.server.api.tocsin.Explaining;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// `/history`: what happened to all alerts, the newest first.
@Path("/history")
public final class HistoryPage {
    private static final int MOST = 300;

    private final Explaining explaining;
    private final Function<String, List<Matcher>> matchers;
    private final Supplier<Instant> clock;
    private final Rendering render;

    public HistoryPage(
            Explaining explaining,
            Function<String, List<Matcher>> matchers,
            Supplier<Instant> clock,
            Rendering render) {
        this.explaining = explaining;
        this.matchers = matchers;
        this.clock = clock;
        this.render = render;
    }

    /// Something to choose.
    record Choice(String word, boolean selected) {}

    /// The page.
    ///
    /// @param problem why the filter cannot be read
    /// @param older how many events are shown, when there are more
    record Model(
            String filter,
            String problem,
            String receiver,
            List<Choice> kinds,
            List<Timeline.Step> steps,
            String older) {}

    /// The newest events that pass.
    @GET
    public Response page(@Context UriInfo uri, @Context HttpHeaders headers)
            throws InterruptedException {
        MultivaluedMap<String, String> asked = uri.getQueryParameters();
        String filter = field(asked, "filter");
        String receiver = field(asked, "receiver");
        String kind = field(asked, "event");
        List<Event> events = List.of();
        String problem = "";
        try {
            Predicate<Event> wanted =
                    event ->
                            (kind.isEmpty() || event.kind().word().equals(kind))
                                    && (receiver.isEmpty()
                                            || event.receiver().equals(receiver)
                                            || event.receiver().startsWith(receiver + "/"));
            events = explaining.history(wanted.and(about(filter)), MOST);
        } catch (IllegalArgumentException e) {
            problem = String.valueOf(e.getMessage());
        }
        var model =
                new Model(
                        filter,
                        problem,
                        receiver,
                        kinds(kind),
                        Timeline.ofMany(events, clock.get()),
                        events.size() < MOST ? "" : "" + MOST);
        return render.answer(new Page("history", "History", "History", 10, model), uri, headers);
    }

    private static String field(MultivaluedMap<String, String> asked, String name) {
        String value = asked.getFirst(name);
        return value == null ? "" : value.strip();
    }

    private Predicate<Event> about(String filter) throws InterruptedException {
        if (filter.isEmpty()) {
            return event -> true;
        }
        List<Matcher> wanted = matchers.apply(filter);
        Predicate<Labels> matches = labels -> Matcher.all(wanted, labels);
        Set<Fingerprint> known = explaining.known(matches);
        return event ->
                event.labels().isEmpty()
                        ? event.alerts().stream().anyMatch(known::contains)
                        : matches.test(event.labels());
    }

    private static List<Choice> kinds(String selected) {
        var kinds = new ArrayList<Choice>();
        Arrays.stream(Event.Kind.values())
                .map(Event.Kind::word)
                .forEach(word -> kinds.add(new Choice(word, word.equals(selected))));
        return kinds;
    }
}
