package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.oncall.Person;
import tocsin.oncall.StepFilter;
import tocsin.routing.RouteSpec;

final class PagesByHandTest {
  private final OnCallWorld on = new OnCallWorld();

  private void page(String receiver) {
    var _ =
        on.first()
            .pipeline
            .pages()
            .send(
                new PagesByHand.Request(
                    receiver,
                    "sam",
                    "Is it up?",
                    Optional.empty(),
                    "",
                    Optional.of(Scope.of("team", "shop"))));
  }

  @Test
  void aPersonIsPagedByAllTheirStepsWhateverTheirMatchers() {
    var never = new StepFilter(List.of(Matcher.equal("severity", "none")), List.of(), List.of());
    on.people.put(
        "ben",
        new Person(
            "ben",
            List.of(),
            List.of(
                OnCallWorld.contact("ben", 0),
                new Person.Contact("ben-call", Duration.ofMinutes(5), Optional.empty(), never))));
    on.start(3);
    on.until(100);
    page("person:ben");
    on.until(1_000);
    assertThat(on.sent()).containsExactly("100s ben", "400s ben-call");
  }

  @ParameterizedTest
  @CsvSource({"pager,net", "schedule:db,net", "person:ben,net", "sms,links", "ops,shop"})
  void aPageBelongsToTheTeamWhoseRoutesLeadToIt(String receiver, String team) {
    RouteSpec critical = OnCallWorld.route("pager", Matcher.equal("severity", "critical"));
    on.routes =
        List.of(
            OnCallWorld.route("sms", Matcher.of(MatchType.MATCHES, "team", "links|uplinks")),
            new RouteSpec(
                Optional.of("lead"),
                List.of(Matcher.equal("team", "net")),
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Map.of(),
                List.of(critical)));
    on.start(1);
    on.until(100);
    page(receiver);
    on.until(110);
    assertThat(on.delivered.getFirst().firing().getFirst().labels().get("team")).isEqualTo(team);
  }

  @Test
  void aPageGoesOnWhenAReloadRenamesItsReceiver() {
    on.empty.add("old");
    on.steps.put("old", on.steps.remove("pager"));
    on.start(3);
    on.until(100);
    page("old");
    on.until(200);
    on.empty.remove("old");
    on.empty.add("new");
    on.steps.put("new", on.steps.remove("old"));
    on.reload();
    on.until(1_200);
    assertThat(on.sent()).containsExactly("100s ana", "200s ana", "205s ana resolved", "1100s ben");
    assertThat(on.first().pipeline.pages().recent(Optional.empty()))
        .map(PagesByHand.Sent::receiver)
        .containsExactly("new");
  }
}
