package tocsin.server.api.tocsin;

import com.google.common.collect.Lists;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import tocsin.rules.RuleGroupMark.Tick;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.EvaluationView;
import tocsin.rules.RuleGroupView.LateAlert;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.RuleSpec;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.RuleService;
import tocsin.server.responses.EvaluationsResponse;
import tocsin.server.responses.RuleFindingsResponse;

/// Recent rule evaluations, and the rules that need attention.
@Path("/api/tocsin/v1/rules")
@Scoped(Scoping.CONFINED)
public final class EvaluationsResource {

  private final RuleService rules;

  public EvaluationsResource(RuleService rules) {
    this.rules = rules;
  }

  /// The recent iterations of each group on any member, and the evaluations of each rule on this
  /// one.
  @GET
  @Path("evaluations")
  public Response evaluations(
      @QueryParam("group") Optional<String> group,
      @QueryParam("file") Optional<String> file,
      @QueryParam("rule") Optional<String> rule)
      throws InterruptedException {
    List<RuleGroupView> groups =
        rules.groups(RequestScope.current()).stream()
            .filter(each -> group.filter(n -> !n.equals(each.spec().name())).isEmpty())
            .filter(each -> file.filter(n -> !n.equals(each.spec().file())).isEmpty())
            .toList();
    return JsonAnswer.of(
        new EvaluationsResponse(Lists.transform(groups, each -> group(each, rule))));
  }

  private static EvaluationsResponse.Group group(RuleGroupView group, Optional<String> rule) {
    return new EvaluationsResponse.Group(
        group.spec().name(),
        group.spec().file(),
        seconds(group.interval()),
        Lists.transform(group.ticks(), EvaluationsResource::iteration),
        group.rules().stream()
            .filter(each -> rule.filter(name -> !name.equals(each.spec().name())).isEmpty())
            .map(EvaluationsResource::rule)
            .toList());
  }

  private static EvaluationsResponse.Iteration iteration(Tick tick) {
    String outcome =
        switch (tick.kind()) {
          case IN_TIME -> "on_time";
          case CAUGHT_UP -> "caught_up";
          case TOO_SLOW -> "too_slow";
          case LET_GO -> "skipped";
        };
    return new EvaluationsResponse.Iteration(
        tick.slot(),
        tick.member(),
        outcome,
        seconds(tick.lateness()),
        seconds(tick.took()),
        tick.failed());
  }

  private static EvaluationsResponse.Rule rule(RuleView rule) {
    return new EvaluationsResponse.Rule(
        rule.spec().name(),
        type(rule),
        rule.spec().line(),
        rule.health(),
        rule.history().matchedNothing(),
        rule.history().lastFired(),
        Lists.transform(rule.lateAlerts(), EvaluationsResource::lateAlert),
        Lists.transform(rule.history().evaluations(), EvaluationsResource::evaluation));
  }

  private static EvaluationsResponse.Evaluation evaluation(EvaluationView view) {
    Optional<EvaluationView> ran = view.skipped().isEmpty() ? Optional.of(view) : Optional.empty();
    return new EvaluationsResponse.Evaluation(
        view.due(),
        view.started(),
        seconds(view.lateness()),
        ran.map(_ -> view.started().plus(view.took())),
        ran.map(_ -> seconds(view.took())),
        ran.map(EvaluationView::samplesIn).orElse(OptionalLong.empty()),
        ran.map(EvaluationView::seriesOut),
        ran.map(EvaluationView::error),
        view.skipped());
  }

  private static EvaluationsResponse.LateAlert lateAlert(LateAlert alert) {
    return new EvaluationsResponse.LateAlert(
        alert.labels().toMap(), alert.effect().name().toLowerCase(Locale.ROOT), alert.since());
  }

  private static String type(RuleView rule) {
    return switch (rule.spec()) {
      case RuleSpec.Alerting _ -> "alerting";
      case RuleSpec.Recording _ -> "recording";
    };
  }

  private static double seconds(Duration duration) {
    return duration.toNanos() / 1e9;
  }

  /// Rules that fail, match nothing or never fired, dependency cycles, and quarantined files.
  @GET
  @Path("report")
  public Response report() throws InterruptedException {
    List<RuleGroupView> groups = rules.groups(RequestScope.current());
    return JsonAnswer.of(
        new RuleFindingsResponse(
            rulesWith(AttentionReason.FAILING, groups),
            rulesWith(AttentionReason.MATCHES_NOTHING, groups),
            rulesWith(AttentionReason.NEVER_FIRED, groups),
            rules.cycles(RequestScope.current()),
            Lists.transform(
                rules.quarantined(RequestScope.current()),
                file ->
                    new RuleFindingsResponse.Quarantined(
                        file.file(), file.since(), file.lastGoodRuns(), file.reason()))));
  }

  private static List<RuleFindingsResponse.Rule> rulesWith(
      AttentionReason wanted, List<RuleGroupView> groups) {
    var found = new ArrayList<RuleFindingsResponse.Rule>();
    for (RuleGroupView group : groups) {
      for (RuleView rule : group.rules()) {
        if (AttentionReason.of(rule).contains(wanted)) {
          found.add(
              new RuleFindingsResponse.Rule(
                  rule.spec().name(),
                  group.spec().name(),
                  group.spec().file(),
                  rule.spec().line(),
                  rule.lastError()));
        }
      }
    }
    return found;
  }
}
