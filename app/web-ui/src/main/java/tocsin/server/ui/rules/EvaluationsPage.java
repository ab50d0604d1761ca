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
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.duration.DurationText;
import tocsin.rules.RuleGroupMark.Tick;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.EvaluationView;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.RuleSpec;
import tocsin.server.api.tocsin.AttentionReason;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.RuleService;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Counter;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Paging;
import tocsin.server.ui.page.Paging.Cut;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// `/rules/ledger`: the recent evaluations of each rule, and any problems with them.
@Path("/rules/ledger")
@Scoped(Scoping.CONFINED)
public final class EvaluationsPage {
  private static final int RULES = 100;
  private static final List<String> KINDS =
      Stream.concat(
              Stream.of("all"), Stream.of(AttentionReason.values()).map(AttentionReason::toString))
          .toList();

  /// A page with at most this many rules also lists each evaluation.
  private static final int MAX_DETAILED_RULES = 12;

  private final RuleService rules;
  private final Supplier<Instant> clock;
  private final Rendering render;

  public EvaluationsPage(RuleService rules, Supplier<Instant> clock, Rendering render) {
    this.rules = rules;
    this.clock = clock;
    this.render = render;
  }

  /// One evaluation.
  ///
  /// @param kind as in [EvaluationChart.Bar]
  /// @param in samples read; empty if unknown
  /// @param detail the error, or why it was skipped
  record Line(
      String due,
      String kind,
      String lateness,
      String took,
      String in,
      String out,
      String detail) {}

  /// A rule.
  ///
  /// @param elsewhere whether another member evaluates it
  /// @param lateness the maximum delay of its recent evaluations
  record Row(
      String id,
      String name,
      String href,
      String kind,
      int line,
      List<String> findings,
      EvaluationChart chart,
      boolean evaluated,
      boolean elsewhere,
      String lateness,
      String took,
      String in,
      String out,
      @Nullable Ago lastFired,
      boolean alerting,
      String error,
      boolean detailed,
      List<Line> lines) {}

  /// A group.
  ///
  /// @param members the members that evaluated it recently
  record Group(
      String id,
      String name,
      String file,
      String interval,
      String members,
      EvaluationChart slots,
      boolean any,
      List<Row> rows) {}

  record Model(
      boolean none,
      boolean noneMatch,
      List<String> warnings,
      String search,
      String show,
      List<Counter> counters,
      List<Group> groups,
      Paging paging,
      String what,
      String summary) {}

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    MultivaluedMap<String, String> parameters = uri.getQueryParameters();
    String show = parameters.getOrDefault("show", List.of("all")).getFirst();
    String search = parameters.getOrDefault("search", List.of("")).getFirst().strip();
    int page = Paging.page(parameters.getOrDefault("page", List.of("1")).getFirst());
    Model model = model(rules.groups(RequestScope.current()), show, search, page);
    return render.answer(
        new Page("evaluations", "Rule evaluations", "Rules", 5, model), uri, headers);
  }

  private Model model(List<RuleGroupView> all, String show, String search, int page)
      throws InterruptedException {
    var filter = new RuleFilter("rules/ledger", "show", show, search, EvaluationsPage::is);
    List<RuleGroupView> named =
        RuleFilter.keep(all, (group, rule) -> contains(group, rule, search));
    List<RuleGroupView> wanted = filter.ofSelectedKind(named);
    Cut<GroupedRule> cut =
        Paging.cut(
            wanted.stream()
                .flatMap(group -> group.rules().stream().map(rule -> new GroupedRule(group, rule)))
                .toList(),
            page,
            RULES,
            filter::page);
    boolean few = cut.items().size() <= MAX_DETAILED_RULES;
    Instant now = clock.get();
    return new Model(
        all.isEmpty(),
        !all.isEmpty() && wanted.isEmpty(),
        warnings(),
        search,
        show,
        filter.counters(named, KINDS),
        grouped(cut.items()).stream().map(group -> group(group, few, now)).toList(),
        cut.paging(),
        "rules",
        filter.count(named, AttentionReason.FAILING + "") + " rules failing");
  }

  private record GroupedRule(RuleGroupView group, RuleView rule) {}

  /// Collects consecutive rules of the same group.
  private static List<RuleGroupView> grouped(List<GroupedRule> rules) {
    var groups = new ArrayList<RuleGroupView>();
    var members = new ArrayList<RuleView>();
    for (int i = 0; i < rules.size(); i++) {
      RuleGroupView group = rules.get(i).group();
      members.add(rules.get(i).rule());
      if (i + 1 == rules.size()
          || !rules.get(i + 1).group().spec().key().equals(group.spec().key())) {
        groups.add(group.with(members));
        members.clear();
      }
    }
    return groups;
  }

  private List<String> warnings() throws InterruptedException {
    var warnings = new ArrayList<String>();
    rules.quarantined(RequestScope.current()).forEach(file -> warnings.add(file.message()));
    for (List<String> cycle : rules.cycles(RequestScope.current())) {
      warnings.add("Dependency cycle between groups: " + String.join(" → ", cycle));
    }
    return warnings;
  }

  private static boolean contains(RuleGroupView group, RuleView rule, String search) {
    return Stream.of(group.spec().key(), rule.spec().name())
        .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(search.toLowerCase(Locale.ROOT)));
  }

  private static boolean is(RuleView rule, String show) {
    return show.equals("all")
        || AttentionReason.of(rule).stream().anyMatch(found -> found.toString().equals(show));
  }

  private static Group group(RuleGroupView view, boolean detailed, Instant now) {
    return new Group(
        "lg" + Integer.toHexString(view.spec().key().hashCode()),
        view.spec().name(),
        view.spec().file(),
        DurationText.format(view.interval()),
        view.ticks().stream()
            .map(Tick::member)
            .distinct()
            .sorted()
            .collect(Collectors.joining(", ")),
        EvaluationChart.ofSlots(view.ticks(), view.interval()),
        !view.ticks().isEmpty(),
        view.rules().stream().map(rule -> row(view, rule, detailed, now)).toList());
  }

  private static Row row(RuleGroupView group, RuleView view, boolean detailed, Instant now) {
    RuleSpec spec = view.spec();
    List<EvaluationView> all = view.history().evaluations();
    Optional<EvaluationView> last =
        all.stream().filter(each -> each.skipped().isEmpty()).findFirst();
    boolean alerting = spec instanceof RuleSpec.Alerting;
    Duration allowed = EvaluationChart.allowedDelay(all, group.interval());
    return new Row(
        "l"
            + Integer.toHexString((group.spec().key() + spec.identity()).hashCode())
            + "-"
            + spec.line(),
        spec.name(),
        Link.to("rules/ledger").with("search", spec.name()).toString(),
        alerting ? "alerting" : "recording",
        spec.line(),
        AttentionReason.of(view).stream().map(AttentionReason::toString).toList(),
        EvaluationChart.of(all, group.interval()),
        !all.isEmpty(),
        view.lastEvaluation().filter(at -> isAfterAll(at, all, group.interval())).isPresent(),
        all.stream()
            .map(EvaluationView::lateness)
            .max(Duration::compareTo)
            .map(EvaluationChart::millis)
            .orElse(""),
        last.map(each -> EvaluationChart.millis(each.took())).orElse(""),
        last.map(EvaluationsPage::in).orElse(""),
        last.map(each -> "" + each.seriesOut()).orElse(""),
        view.history().lastFired().map(at -> Ago.of(at, now)).orElse(null),
        alerting,
        view.lastError(),
        detailed && !all.isEmpty(),
        detailed ? all.stream().map(each -> line(each, allowed)).toList() : List.of());
  }

  /// Whether an evaluation is too recent to be one of this member's.
  private static boolean isAfterAll(Instant at, List<EvaluationView> own, Duration interval) {
    return own.stream()
        .allMatch(
            each -> at.isAfter(each.due().plus(each.lateness()).plus(each.took()).plus(interval)));
  }

  private static String in(EvaluationView each) {
    return each.samplesIn().isPresent() ? "" + each.samplesIn().getAsLong() : "";
  }

  private static Line line(EvaluationView each, Duration allowed) {
    boolean ran = each.skipped().isEmpty();
    return new Line(
        each.due().toString(),
        EvaluationChart.kind(each, allowed),
        EvaluationChart.millis(each.lateness()),
        ran ? EvaluationChart.millis(each.took()) : "",
        in(each),
        ran ? "" + each.seriesOut() : "",
        ran ? each.error() : each.skipped());
  }
}
