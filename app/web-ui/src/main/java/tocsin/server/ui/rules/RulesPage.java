package tocsin.server.ui.rules;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.LateAlert;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.RuleSpec;
import tocsin.rules.group.SourceGroups;
import tocsin.server.configs.DocumentKey;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.RuleService;
import tocsin.server.sources.SourceReport;
import tocsin.server.ui.alerts.AlertQuery;
import tocsin.server.ui.alerts.AlertRow;
import tocsin.server.ui.editor.RuleEditor;
import tocsin.server.ui.graph.GraphPage;
import tocsin.server.ui.graph.Queries;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Counter;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Paging;
import tocsin.server.ui.page.Paging.Cut;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// `/rules`: rule groups, their rules and active alerts.
@Path("/rules")
@Scoped(Scoping.CONFINED)
public final class RulesPage {
  private static final int GROUPS = 25;
  private static final int ALERTS = 20;
  private static final List<String> KINDS =
      List.of("all", "firing", "pending", "inactive", "unhealthy", "recording");

  private final RuleService rules;
  private final Queries queries;
  private final Supplier<Instant> clock;
  private final Rendering render;

  public RulesPage(RuleService rules, Queries queries, Supplier<Instant> clock, Rendering render) {
    this.rules = rules;
    this.queries = queries;
    this.clock = clock;
    this.render = render;
  }

  record Active(
      String state,
      String value,
      Ago since,
      List<AlertRow.Chip> chips,
      List<AlertRow.Note> notes) {}

  /// An alert that late samples affected.
  record Late(String effect, String explanation, Ago since, List<AlertRow.Chip> chips) {}

  /// A rule.
  ///
  /// @param kind its state, or `recording`
  /// @param more how many alerts it does not show; empty for none
  record Rule(
      String id,
      String name,
      String kind,
      String health,
      boolean healthy,
      String error,
      String query,
      String graph,
      String silenceHref,
      String window,
      String holdFor,
      String keepFiringFor,
      List<AlertRow.Chip> extraLabels,
      String took,
      Ago last,
      boolean evaluated,
      List<Active> alerts,
      boolean any,
      int count,
      String more,
      List<Late> late,
      String moreLate) {}

  /// The copy of a group for one source.
  ///
  /// @param trouble the worst kind of its rules; empty if all are quiet
  record Copy(String source, String trouble, String link) {}

  record Group(
      String id,
      String name,
      String file,
      String interval,
      Ago last,
      boolean evaluated,
      String took,
      List<Rule> rules,
      int count,
      String replay,
      String editor,
      boolean shadow,
      boolean paused,
      List<Copy> copies) {
    boolean hasCopies() {
      return !copies.isEmpty();
    }
  }

  record Model(
      boolean none,
      boolean noneMatch,
      List<String> warnings,
      String search,
      String state,
      List<Counter> counters,
      List<Group> groups,
      Paging paging,
      String what,
      String summary) {}

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    MultivaluedMap<String, String> parameters = uri.getQueryParameters();
    String kind = parameters.getOrDefault("state", List.of("all")).getFirst();
    String search = parameters.getOrDefault("search", List.of("")).getFirst().strip();
    int page = Paging.page(parameters.getOrDefault("page", List.of("1")).getFirst());
    List<RuleGroupView> groups = rules.withCurrentValues(rules.groups(RequestScope.current()));
    Model model = model(groups, kind, search, page);
    return render.answer(new Page("rules", "Rules", "Rules", 5, model), uri, headers);
  }

  private Model model(List<RuleGroupView> all, String kind, String search, int page) {
    var filter = new RuleFilter("rules", "state", kind, search, RulesPage::is);
    List<RuleGroupView> named =
        RuleFilter.keep(all, (group, rule) -> contains(group, rule, search));
    // A paused group has no rule that a filter could keep.
    Stream<RuleGroupView> paused =
        all.stream()
            .filter(group -> group.spec().extensions().paused() && kind.equals("all"))
            .filter(group -> contains(group.spec().key(), search));
    List<List<RuleGroupView>> wanted =
        SourceCopies.byGroup(Stream.concat(paused, filter.ofSelectedKind(named).stream()).toList());
    Cut<List<RuleGroupView>> cut = Paging.cut(wanted, page, GROUPS, filter::page);
    Instant now = clock.get();
    return new Model(
        all.isEmpty(),
        !all.isEmpty() && wanted.isEmpty(),
        rules.quarantined(RequestScope.current()).stream()
            .map(RuleService.Quarantined::message)
            .toList(),
        search,
        kind,
        filter.counters(named, KINDS),
        cut.items().stream().map(group -> group(group, now)).toList(),
        cut.paging(),
        "groups",
        filter.count(named, "firing") + " alerting rules firing");
  }

  private static boolean contains(RuleGroupView group, RuleView rule, String search) {
    String text =
        group.spec().name()
            + "\n"
            + group.spec().file()
            + "\n"
            + rule.spec().name()
            + "\n"
            + rule.query();
    return contains(text, search);
  }

  private static boolean contains(String text, String search) {
    return text.toLowerCase(Locale.ROOT).contains(search.toLowerCase(Locale.ROOT));
  }

  private static boolean is(RuleView rule, String kind) {
    boolean recording = rule.spec() instanceof RuleSpec.Recording;
    return switch (kind) {
      case "unhealthy" -> rule.health().equals("err");
      case "recording" -> recording;
      case "firing", "pending", "inactive" -> !recording && rule.state().equals(kind);
      default -> true;
    };
  }

  private static Copy copy(RuleGroupView view) {
    Labels source = SourceGroups.sourceOf(view.spec());
    return new Copy(
        SourceReport.nameOf(source),
        Stream.of("unhealthy", "firing", "pending")
            .filter(kind -> view.rules().stream().anyMatch(rule -> is(rule, kind)))
            .findFirst()
            .orElse(""),
        Link.to("rules").with("search", view.spec().file()).toString());
  }

  private Group group(List<RuleGroupView> copies, Instant now) {
    RuleGroupView view = SourceCopies.join(copies);
    String file = SourceGroups.writtenFile(view.spec().file());
    return new Group(
        "rg" + Integer.toHexString(view.spec().key().hashCode()),
        view.spec().name(),
        file,
        DurationText.format(view.interval()),
        Ago.of(view.lastEvaluation().orElse(now), now),
        view.lastEvaluation().isPresent(),
        // Zero if only another member has evaluated the group.
        view.lastDuration().isZero() ? "" : took(view.lastDuration()),
        view.rules().stream().map(rule -> rule(view, rule, now)).toList(),
        view.rules().size(),
        Link.to("rules/replay").with("file", file).toString(),
        DocumentKey.ofLoaded(file, view.spec().name())
            .map(key -> RuleEditor.link(key.tenant(), key.namespace(), key.group()))
            .orElse(""),
        view.shadow(),
        view.spec().extensions().paused(),
        file.equals(view.spec().file())
            ? List.of()
            : copies.stream().map(RulesPage::copy).toList());
  }

  private Rule rule(RuleGroupView group, RuleView view, Instant now) {
    RuleSpec spec = view.spec();
    var alerting =
        spec instanceof RuleSpec.Alerting found
            ? Optional.of(found)
            : Optional.<RuleSpec.Alerting>empty();
    return new Rule(
        "r" + Integer.toHexString((group.spec().key() + spec.identity() + spec.line()).hashCode()),
        spec.name(),
        alerting.isPresent() ? view.state() : "recording",
        view.health(),
        !view.health().equals("err"),
        view.lastError(),
        view.query(),
        queries.storages().contains(queries.storageOf(group.spec()))
            ? GraphPage.link(view.query(), queries.storageOf(group.spec()))
                .with("threshold", alerting.isPresent() ? "1" : "")
                .toString()
            : "",
        alerting.map(each -> silenceLink(group.spec(), each)).orElse(""),
        queries.windowOf(group.spec(), spec).orElse(""),
        alerting.map(each -> length(each.holdFor())).orElse(""),
        alerting.map(each -> length(each.keepFiringFor())).orElse(""),
        AlertRow.chips(
            Labels.of(spec.labels()).without(SourceGroups.sourceOf(group.spec()).toMap().keySet()),
            AlertQuery.ALL),
        took(view.lastDuration()),
        Ago.of(view.lastEvaluation().orElse(now), now),
        view.lastEvaluation().isPresent(),
        view.alerts().stream().limit(ALERTS).map(alert -> active(alert, now)).toList(),
        !view.alerts().isEmpty(),
        view.alerts().size(),
        more(view.alerts()),
        view.lateAlerts().stream()
            .sorted(Comparator.comparing(LateAlert::effect))
            .limit(ALERTS)
            .map(alert -> late(alert, now))
            .toList(),
        more(view.lateAlerts()));
  }

  /// The form of a silence for a rule's alerts from all sources. Its team and fixed labels tell it
  /// from other rules of the same name.
  private static String silenceLink(RuleGroupSpec group, RuleSpec.Alerting rule) {
    var matchers = new ArrayList<>(List.of(Matcher.equal(Labels.ALERT_NAME, rule.name())));
    var others = new HashSet<>(SourceGroups.sourceOf(group).toMap().keySet());
    others.add(Labels.ALERT_NAME);
    group
        .scope()
        .ifPresent(scope -> {
          matchers.add(scope.matcher());
          others.add(scope.label());
        });
    Labels.of(rule.labels())
        .without(others)
        .forEachLabel((name, value) -> {
          if (!value.contains("{{")) {
            matchers.add(Matcher.equal(name, value));
          }
        });
    return Link.to("silences/new").with("filter", AlertQuery.text(matchers)).toString();
  }

  private static String more(List<?> alerts) {
    return alerts.size() > ALERTS ? Integer.toString(alerts.size() - ALERTS) : "";
  }

  private static Late late(LateAlert alert, Instant now) {
    Ago since = Ago.of(alert.since(), now);
    List<AlertRow.Chip> chips = AlertRow.chips(alert.labels(), AlertQuery.ALL);
    return switch (alert.effect()) {
      case HELD -> new Late("held", "Its resolution waits while samples are overdue", since, chips);
      case FROM_BACKLOG ->
          new Late("from backlog", "Sent late, with its original times", since, chips);
      case WITHDRAWN ->
          new Late(
              "withdrawn", "Fired on missing samples; resolved when they arrived", since, chips);
    };
  }

  private static Active active(RuleAlert alert, Instant now) {
    String word =
        alert
            .state()
            .map(state ->
                switch (state) {
                  case AlertState.Pending _ -> "pending";
                  case AlertState.Firing _ -> "firing";
                  case AlertState.Resolved _ -> "inactive";
                })
            .orElse("inactive");
    return new Active(
        word,
        value(alert.value()),
        Ago.of(alert.state().map(AlertState::activeAt).orElse(now), now),
        AlertRow.chips(alert.labels(), AlertQuery.ALL),
        AlertRow.notes(alert.annotations()));
  }

  private static String value(double value) {
    return value == Math.rint(value) && Math.abs(value) < 1e15
        ? Long.toString((long) value)
        : String.format(Locale.ROOT, "%.6g", value);
  }

  private static String length(Duration duration) {
    return duration.isZero() ? "" : DurationText.format(duration);
  }

  private static String took(Duration duration) {
    return String.format(Locale.ROOT, "%.1f ms", duration.toNanos() / 1e6);
  }
}
