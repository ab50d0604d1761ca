package tocsin.server.ui.explain;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tocsin.history.Event;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherText;
import tocsin.server.explain.HistorySearch;
import tocsin.server.explain.Parameters;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.Explanations;
import tocsin.server.ui.page.Choice;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// The cluster's events, newest first. Routine events are left out unless the user asks for them,
/// because they would push all others off the page.
@Path("/history")
@Scoped(Scoping.CONFINED)
public final class HistoryPage {
  /// What the form calls its parameters.
  static final Map<String, String> FIELD_NAMES =
      Map.of("since", "From", "until", "To", "timeZone", "time zone");

  private static final int PAGE_SIZE = 100;
  private static final String MAIN = "main";
  private static final String ALL = "all";
  private static final Set<Event.Kind> NOT_MAIN =
      Set.of(Event.Kind.UPDATED, Event.Kind.HELD, Event.Kind.CLAIMED, Event.Kind.SILENCE);
  private static final List<String> FIELDS =
      List.of("fingerprint", "receiver", "since", "until", "timeZone");

  private final Explanations explanations;
  private final Function<String, List<Matcher>> matchers;
  private final Rendering render;

  public HistoryPage(
      Explanations explanations, Function<String, List<Matcher>> matchers, Rendering render) {
    this.explanations = explanations;
    this.matchers = matchers;
    this.render = render;
  }

  record Model(
      Map<String, String> form, List<Choice> kinds, String problem, Optional<Listing> listing) {}

  /// The links are empty where there is no such page.
  ///
  /// @param unfolded the link to the same search with routine events
  /// @param word the filter, if it is a single word that has found nothing
  record Listing(
      List<Timeline.Step> steps,
      List<String> warnings,
      String newest,
      String older,
      String export,
      String csv,
      String timeline,
      String unfolded,
      String word) {}

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    var parameters =
        new Parameters(uri.getQueryParameters(), matchers, explanations.now(), FIELD_NAMES);
    List<Choice> kinds =
        Choice.of(
            Stream.concat(
                    Stream.of(MAIN, ALL), Stream.of(Event.Kind.values()).map(Event.Kind::type))
                .toList(),
            selection(parameters));
    Model model;
    try {
      model = new Model(parameters.asTyped(), kinds, "", Optional.of(listing(parameters)));
    } catch (IllegalArgumentException e) {
      model =
          new Model(parameters.asTyped(), kinds, String.valueOf(e.getMessage()), Optional.empty());
    }
    return render.answer(
        new Page(
            "history", "History", "History", parameters.text("cursor").isEmpty() ? 10 : 0, model),
        uri,
        headers);
  }

  private Listing listing(Parameters parameters) throws InterruptedException {
    parameters.requireOrderedRange();
    String selection = selection(parameters);
    Parameters resolved = withKinds(parameters, selection);
    var search = new HistorySearch(explanations.source(RequestScope.current()), resolved);
    String cursor = parameters.text("cursor");
    HistorySearch.Page page = search.page(cursor, PAGE_SIZE);
    Link export = link("api/tocsin/v1/history/export", parameters);
    resolved.values().getOrDefault("event", List.of()).forEach(kind -> export.with("event", kind));
    parameters.matchers().forEach(matcher -> export.with("filter", MatcherText.of(matcher)));
    Link self = self(parameters, parameters.text("event"));
    String newest = cursor.isEmpty() ? "" : self.toString();
    String older = page.next().isEmpty() ? "" : self.with("cursor", page.next()).toString();
    return new Listing(
        Timeline.of(page.lines(), true, parameters.now()),
        search.warnings(),
        newest,
        older,
        export.toString(),
        export.with("format", "csv").toString(),
        link("timeline", parameters).with("filter", parameters.text("filter")).toString(),
        selection.equals(MAIN) ? self(parameters, ALL).toString() : "",
        page.lines().isEmpty() && parameters.text("filter").matches("[^=~\\s]+")
            ? parameters.text("filter")
            : "");
  }

  /// `main`, `all` or a kind. The history of one alert is complete by default.
  private static String selection(Parameters parameters) {
    String event = parameters.text("event");
    if (!event.isEmpty()) {
      return event;
    }
    return parameters.text("fingerprint").isEmpty() ? MAIN : ALL;
  }

  /// Replaces `main` and `all` with the kinds that a search takes.
  private static Parameters withKinds(Parameters parameters, String selection) {
    var values = new HashMap<>(parameters.values());
    if (selection.equals(ALL)) {
      values.remove("event");
    } else if (selection.equals(MAIN)) {
      values.put(
          "event",
          Stream.of(Event.Kind.values())
              .filter(kind -> !NOT_MAIN.contains(kind))
              .map(Event.Kind::type)
              .toList());
    }
    return new Parameters(values, parameters.parser(), parameters.now(), parameters.titles());
  }

  private static Link self(Parameters parameters, String event) {
    return link("history", parameters)
        .with("event", event)
        .with("filter", parameters.text("filter"));
  }

  private static Link link(String path, Parameters parameters) {
    Link link = Link.to(path);
    FIELDS.forEach(field -> link.with(field, parameters.text(field)));
    return link;
  }
}
