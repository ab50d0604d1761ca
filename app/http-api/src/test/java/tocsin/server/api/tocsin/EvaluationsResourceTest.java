package tocsin.server.api.tocsin;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.core.StreamingOutput;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.LateAlert;
import tocsin.rules.RuleSpec;
import tocsin.server.http.RequestScope;
import tocsin.server.member.services.RuleService;

class EvaluationsResourceTest {
  private static final Instant NOW = Instant.parse("2026-01-05T03:00:00Z");

  @Test
  void listsTheAlertsThatLateSamplesAffected() throws Exception {
    var resource =
        new EvaluationsResource(
            new RuleService(this::groups, same -> same, List::of, List::of, List::of));
    var response =
        RequestScope.within(
            Optional.empty(),
            () -> resource.evaluations(Optional.empty(), Optional.empty(), Optional.empty()));
    var body = new ByteArrayOutputStream();
    ((StreamingOutput) response.getEntity()).write(body);
    assertThat(body.toString(StandardCharsets.UTF_8))
        .contains(
            """
            "lateAlerts":[{"labels":{"host":"a"},"effect":"from_backlog","since":"2026-01-05T03:00:00Z"}]\
            """);
  }

  private List<RuleGroupView> groups() {
    var spec =
        new RuleSpec.Alerting(
            "Full", "used", Duration.ZERO, Duration.ZERO, new TreeMap<>(), new TreeMap<>(), 1);
    var late = new LateAlert(Labels.of("host", "a"), LateAlert.Effect.FROM_BACKLOG, NOW);
    var rule =
        new RuleGroupView.RuleView(
            spec,
            "used",
            "inactive",
            "ok",
            "",
            Optional.of(NOW),
            Duration.ZERO,
            List.of(),
            RuleGroupView.History.NONE,
            Optional.empty(),
            List.of(late),
            "");
    var group =
        new RuleGroupSpec("r.yml", "g", Optional.empty(), Optional.empty(), 0, List.of(spec));
    return List.of(
        new RuleGroupView(
            group,
            Duration.ofMinutes(1),
            List.of(rule),
            Optional.of(NOW),
            Duration.ZERO,
            List.of(),
            Optional.empty()));
  }
}
