package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.FingerprintMap;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;

/// Filtering early gives the same result as filtering by the complete status.
class ViewsTest {
  private static final InhibitRule RULE =
      new InhibitRule(
          "",
          List.of(Matcher.equal("severity", "page")),
          List.of(Matcher.equal("severity", "warn")),
          List.of("instance"));

  private final World world = new World();

  private static List<StateFilter> allFilters() {
    var all = new ArrayList<StateFilter>();
    for (int bits = 0; bits < 16; bits++) {
      all.add(new StateFilter((bits & 1) > 0, (bits & 2) > 0, (bits & 4) > 0, (bits & 8) > 0));
    }
    return all;
  }

  /// Upstream's rule, on a status that is known in full.
  private static Predicate<AlertView> upstreams(StateFilter filter) {
    return view -> {
      AlertStatus status = view.status();
      return (filter.active() || status.state() != AlertStatus.State.ACTIVE)
          && (filter.silenced() || status.silencedBy().isEmpty())
          && (filter.inhibited() || status.inhibitedBy().isEmpty())
          && (filter.muted() || status.mutedBy().isEmpty());
    };
  }

  private World.Member inAllStates(PipelineConfig config) {
    var member = world.start("a", config);
    member.silence(Duration.ofHours(1), Matcher.equal("quiet", "1"));
    member.post(
        world.firing("Down", "1", "severity", "page"),
        world.firing("High", "1", "severity", "warn"),
        world.firing("High", "1", "severity", "warn", "quiet", "1"),
        world.firing("High", "2", "severity", "warn", "quiet", "1"),
        world.firing("High", "3", "severity", "warn"));
    world.advance(1);
    return member;
  }

  @Test
  void alertsOfTheStatesAskedForAreThoseThatUpstreamShows() {
    Views views = inAllStates(world.config(World.groupedByName(), RULE)).pipeline.views();
    List<AlertView> all = views.of(views.firing(), StateFilter.ALL);
    assertThat(all.stream().map(view -> view.status().state()).distinct()).hasSize(2);
    for (StateFilter filter : allFilters()) {
      assertThat(views.of(views.firing(), filter))
          .as(filter.toString())
          .isEqualTo(all.stream().filter(upstreams(filter)).toList());
    }
  }

  @Test
  void theStateFilterAppliesToTimeMutedGroups() {
    Views views = inAllStates(world.config(World.groupedByName(), RULE)).pipeline.views();
    List<Views.GroupStand> stands = views.groups(_ -> true);
    FingerprintMap<List<String>> holders = Views.holders(stands);
    for (List<String> mutedBy : List.of(List.<String>of(), List.of("nights"))) {
      for (Views.GroupStand open : stands) {
        var listed = new Views.GroupStand(open.group(), mutedBy);
        List<AlertView> all = views.of(listed, holders, StateFilter.ALL).alerts();
        assertThat(all).isNotEmpty();
        assertThat(all).allMatch(view -> view.status().mutedBy().equals(mutedBy));
        for (StateFilter filter : allFilters()) {
          assertThat(views.of(listed, holders, filter).alerts())
              .as("%s, muted by %s", filter, mutedBy)
              .isEqualTo(all.stream().filter(upstreams(filter)).toList());
        }
      }
    }
  }

  @Test
  void alertsCanBeFilteredByReceiver() {
    Views views = inAllStates(world.config(World.groupedByName(), RULE)).pipeline.views();
    List<Alert> all = views.firing();
    assertThat(views.receivedBy(all, Set.of("pager"))).isEqualTo(all);
    assertThat(views.receivedBy(all, Set.of("chat"))).isEmpty();
  }

  private Views withManyAlerts() {
    var member = world.start("a", world.config(World.groupedByName()));
    for (int i = 0; i < 300; i++) {
      member.post(world.firing("A" + i % 7, "v" + i, "team", i % 4 == 0 ? "" : "v" + i % 5));
    }
    world.advance(1);
    return member.pipeline.views();
  }

  @Test
  void candidatesIncludeEveryMatch() {
    Views views = withManyAlerts();
    var random = new SplittableRandom(3);
    for (int round = 0; round < 500; round++) {
      List<Matcher> matchers =
          Stream.generate(() -> matcher(random)).limit(random.nextInt(3)).toList();
      Predicate<Alert> matches = alert -> Matcher.all(matchers, alert.labels());
      List<Alert> expected = views.firing().stream().filter(matches).toList();

      assertThat(views.candidates(matchers).stream().filter(matches).toList())
          .as("%s", matchers)
          .isEqualTo(expected);
      assertThat(
              views.groups(_ -> true, matchers).stream()
                  .flatMap(each -> each.group().alerts().stream())
                  .filter(matches))
          .hasSameSizeAs(expected);
    }
  }

  private static Matcher matcher(SplittableRandom random) {
    return Matcher.of(
        List.of(MatchType.values()).get(random.nextInt(MatchType.values().length)),
        List.of("instance", "team", "absent").get(random.nextInt(3)),
        List.of("", "v1", "v2", "v.*").get(random.nextInt(4)));
  }

  @Test
  void anEqualityMatcherLeavesFewCandidates() {
    assertThat(withManyAlerts().candidates(List.of(Matcher.equal("instance", "v77"))))
        .hasSizeBetween(1, 30);
  }
}
