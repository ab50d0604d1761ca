package tocsin.server.ui.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.shadow.rules.ComparisonResult;
import tocsin.server.shadow.rules.RuleShadow;
import tocsin.server.shadow.rules.RulesQuery;
import tocsin.server.shadow.rules.RulesReport;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// `/shadow/rules`: how the rules compare with those of Prometheus or vmalert.
@Path("/shadow/rules")
@Scoped(Scoping.REFUSED)
public final class ShadowRulesPage {
  private static final String SECTION = "Shadow rules";

  /// The findings on one page. The page of a single group has room for more of its own.
  private static final int MAX_FINDINGS = 500;

  private final Optional<RuleShadow> shadow;
  private final Supplier<Instant> clock;
  private final Rendering render;

  public ShadowRulesPage(Optional<RuleShadow> shadow, Supplier<Instant> clock, Rendering render) {
    this.shadow = shadow;
    this.clock = clock;
    this.render = render;
  }

  record Model(
      boolean enabled,
      String period,
      String only,
      List<Ago> compared,
      List<String> warnings,
      List<String> notes,
      List<RulesReport.CauseCount> causes,
      List<GroupModel> groups,
      boolean hasMore) {
    boolean hasCauses() {
      return !causes.isEmpty();
    }
  }

  record GroupModel(
      String name,
      String file,
      String link,
      String mode,
      String verdict,
      String tone,
      List<RuleModel> rules) {}

  record RuleModel(
      String name,
      String type,
      String verdict,
      String tone,
      String counts,
      boolean hasFindings,
      List<FindingModel> findings) {}

  record FindingModel(
      String result,
      String tone,
      String what,
      Ago began,
      List<Ago> ended,
      boolean explained,
      String reason,
      String detail) {}

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers) {
    RulesQuery query;
    try {
      query = RulesQuery.parse(uri.getQueryParameters()::getFirst);
    } catch (IllegalArgumentException e) {
      return render.error(
          400, SECTION, "Invalid report parameter", String.valueOf(e.getMessage()), uri);
    }
    Model model = model(shadow.map(mode -> mode.report(query)).orElse(RulesReport.DISABLED), query);
    return render.answer(
        new Page("shadow-rules", "Rules in shadow mode", SECTION, 10, model), uri, headers);
  }

  private Model model(RulesReport report, RulesQuery query) {
    String period = DurationText.format(query.since());
    var groups = new ArrayList<GroupModel>();
    int room = MAX_FINDINGS;
    for (RulesReport.Group group : report.groups()) {
      var rules = new ArrayList<RuleModel>();
      for (RulesReport.Rule rule : group.rules()) {
        List<ComparisonResult> findings =
            rule.findings().stream()
                .filter(finding ->
                    query.group().isPresent()
                        || finding.result() != ComparisonResult.Result.MATCHING)
                .toList();
        rules.add(rule(rule, findings.stream().limit(Math.max(0, room)).toList()));
        room -= findings.size();
      }
      groups.add(
          new GroupModel(
              group.name(),
              group.file(),
              "shadow/rules?since=" + period + "&group=" + URLEncoder.encode(group.name(), UTF_8),
              group.mode().label(),
              group.verdict().label(),
              tone(group.verdict()),
              rules));
    }
    return new Model(
        report.enabled(),
        period,
        query.group().orElse(""),
        ago(report.comparedAt()),
        report.warnings(),
        report.notes(),
        report.causes(),
        groups,
        room < 0);
  }

  private RuleModel rule(RulesReport.Rule rule, List<ComparisonResult> findings) {
    String counts =
        Stream.of(ComparisonResult.Result.values())
            .filter(result -> rule.count(result) > 0)
            .map(result -> rule.count(result) + " " + result.label())
            .collect(Collectors.joining(", "));
    return new RuleModel(
        rule.name(),
        rule.type(),
        rule.verdict().label(),
        tone(rule.verdict()),
        counts.isEmpty() ? "no " + (rule.alerting() ? "alerts" : "series") + " to compare" : counts,
        !findings.isEmpty(),
        findings.stream().map(this::finding).toList());
  }

  private FindingModel finding(ComparisonResult finding) {
    String tone =
        switch (finding.result()) {
          case MATCHING -> "resolved";
          case MISSING -> "critical";
          case EXTRA, LATE, DIFFERENT -> "warning";
          case UNDECIDED -> "other";
        };
    return new FindingModel(
        finding.result().label(),
        tone,
        finding.labels().isEmpty()
            ? "(whole rule)"
            : finding.labels().without(List.of(Labels.METRIC_NAME, Labels.ALERT_NAME)).toString(),
        Ago.of(finding.since(), clock.get()),
        ago(finding.until()),
        !finding.cause().reason().label().isEmpty(),
        finding.cause().reason().label().replace('_', ' '),
        finding.cause().detail());
  }

  private List<Ago> ago(Optional<Instant> time) {
    return time.stream().map(at -> Ago.of(at, clock.get())).toList();
  }

  private static String tone(RulesReport.Verdict verdict) {
    return switch (verdict) {
      case MATCHES -> "resolved";
      case UNDECIDED -> "other";
      case DIFFERS -> "critical";
    };
  }
}
