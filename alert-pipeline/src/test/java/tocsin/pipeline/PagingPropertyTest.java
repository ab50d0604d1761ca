package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.pipeline.OnCallWorld.DOWN;
import static tocsin.pipeline.OnCallWorld.REFUSED;
import static tocsin.pipeline.OnCallWorld.contact;
import static tocsin.pipeline.OnCallWorld.next;
import static tocsin.pipeline.OnCallWorld.onCall;
import static tocsin.pipeline.OnCallWorld.route;
import static tocsin.pipeline.OnCallWorld.to;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.alert.Alert;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.oncall.Person;
import tocsin.outbox.DeliveryPolicy;

/// An unmuted, unacknowledged alert reaches the person on call first, else a fallback, else raises
/// the built-in alert. A run has several rounds. In each the alert needs a person, and is then
/// handled in some way, while receivers break or recover. In half of the runs, an acknowledged
/// alert keeps its group firing.
final class PagingPropertyTest {
  private static final int FLUSH = 300;

  /// A flush, and two minutes of retries for each of a person's two contacts.
  private static final int FIRST_PAGE = FLUSH + 2 * 120 + 5;

  /// Longer than the last step and the outbox's fallback after it.
  private static final int ROUND = 2400;

  private final OnCallWorld team = new OnCallWorld();
  private Random random;
  private Alert alert;
  private int lastStep;
  private boolean hasLasting;

  static IntStream seeds() {
    return IntStream.range(0, 10);
  }

  static IntStream moreSeeds() {
    return IntStream.range(10, 300);
  }

  @ParameterizedTest
  @MethodSource("moreSeeds")
  @Tag("soak")
  void onMoreSeeds(int seed) {
    somebodyIsReached(seed);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void somebodyIsReached(int seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
    team.world.sendResolved = seed % 2 == 0;
    hasLasting = seed % 4 >= 2;
    configure();
    breakReceivers();
    team.start(random.nextInt(4) == 0 ? 3 : 1);
    if (hasLasting) {
      team.acknowledge(team.fire("lasting"), 86_400);
    }
    alert = team.fire("0");
    for (int round = 0; round < 3; round++) {
      long from = team.second();
      team.until(from + FIRST_PAGE);
      judgeFirstPage(from);
      while (team.second() < from + ROUND - FIRST_PAGE) {
        disturb();
        team.world.advance(random.nextInt(100, 400));
      }
      team.world.advance(ROUND / 2);
      judgeRound(from);
      handle();
    }
  }

  private void configure() {
    team.people.clear();
    for (int i = random.nextInt(1, 5); i > 0; i--) {
      String name = "p" + i;
      var contacts =
          List.of(contact(name + "-push", 0), contact(name + "-call", random.nextInt(60, 600)));
      team.people.put(name, new Person(name, List.of(), contacts.subList(0, random.nextInt(1, 3))));
    }
    team.shift = Duration.ofMinutes(random.nextBoolean() ? 10_080 : random.nextInt(40, 200));
    var steps = new ArrayList<>(List.of(onCall(0)));
    if (random.nextBoolean()) {
      steps.add(next(random.nextInt(300, 900)));
    }
    if (random.nextBoolean()) {
      lastStep = random.nextInt(900, 1500);
      steps.add(to("boss", lastStep));
    }
    team.steps.put("pager", steps);
    if (random.nextBoolean()) {
      team.defaultFallback =
          Optional.of(new DeliveryPolicy.Fallback("sms", Duration.ofMinutes(10)));
    }
  }

  private void breakReceivers() {
    team.failing.clear();
    team.empty.retainAll(Set.of("pager"));
    double share = List.of(0.0, 0.4, 0.9).get(random.nextInt(3));
    var receivers = new ArrayList<>(List.of("lead", "boss", "sms"));
    team.people
        .values()
        .forEach(person -> person.contacts().forEach(each -> receivers.add(each.receiver())));
    for (String name : receivers) {
      if (random.nextDouble() < share) {
        switch (random.nextInt(3)) {
          case 0 -> team.empty.add(name);
          case 1 -> team.failing.put(name, REFUSED);
          default -> team.failing.put(name, DOWN);
        }
      }
    }
  }

  /// None of these may stop or restart the steps.
  private void disturb() {
    switch (random.nextInt(5)) {
      case 0 -> {
        team.resolve(alert);
        alert = team.fire("pod-" + team.second());
      }
      case 1 -> flap();
      case 2 -> team.reload();
      case 3 -> {
        team.routes =
            List.of(
                route(
                    "pager", Matcher.of(MatchType.MATCHES, "alertname", "Down|" + team.second())));
        team.reload();
      }
      default -> {}
    }
  }

  /// Flushes are at whole seconds, so none sees the recovery.
  private void flap() {
    team.world.loop.advance(Duration.ofMillis(500));
    team.resolve(alert);
    team.world.loop.advance(Duration.ofMillis(100));
    alert = team.fire(alert.labels().get("instance"));
    team.world.loop.advance(Duration.ofMillis(400));
  }

  /// Ends the round. When it returns, the alert is about to need a person again.
  private void handle() {
    int length = random.nextInt(2 * FLUSH, 3000);
    long from = team.second();
    int way = random.nextInt(5);
    switch (way) {
      case 0 -> team.silence(length + 1);
      case 1 -> team.acknowledge(alert, length + 1);
      default -> team.acknowledge(alert, 86_400);
    }
    team.until(from + FLUSH);
    assertThat(pagesSince(from + 1)).as("pages for a handled alert").isEmpty();
    assertThat(team.reportsFailure()).isFalse();
    breakReceivers();
    team.reload();
    if (way == 4) {
      team.resolve(alert);
    }
    team.until(from + length);
    if (way == 2) {
      flap();
    } else if (way == 3) {
      var _ = team.first().pipeline.acks().withdraw(alert, "ana");
    } else if (way == 4) {
      alert = team.fire(alert.labels().get("instance"));
    }
  }

  private boolean works(String receiver) {
    return !team.empty.contains(receiver) && !team.failing.containsKey(receiver);
  }

  private List<String> workingContacts(long second) {
    List<Person> turns = List.copyOf(team.people.values());
    return turns.get((int) (second / team.shift.toSeconds() % turns.size())).contacts().stream()
        .map(Person.Contact::receiver)
        .filter(this::works)
        .toList();
  }

  private List<OnCallWorld.Sent> pagesSince(long from) {
    return team.delivered.stream()
        .filter(each ->
            each.second() >= from
                && !each.receiver().equals("ops")
                && each.firing().stream()
                    .anyMatch(firing -> !firing.labels().get("instance").equals("lasting")))
        .toList();
  }

  private void judgeFirstPage(long from) {
    var expected = new ArrayList<String>();
    // There may have been a handoff meanwhile.
    for (long second : List.of(from, team.second())) {
      expected.add(workingContacts(second).stream().findFirst().orElse("lead"));
    }
    if (expected.stream().allMatch(this::works)) {
      List<OnCallWorld.Sent> pages = pagesSince(from);
      assertThat(pages).as("pages since %d", from).isNotEmpty();
      assertThat(pages)
          .filteredOn(each -> each.second() == pages.getFirst().second())
          .map(OnCallWorld.Sent::receiver)
          .as("the first of %s since %d", pages, from)
          .hasSize(1)
          .isSubsetOf(expected);
    }
  }

  private void judgeRound(long from) {
    List<OnCallWorld.Sent> pages = pagesSince(from);
    boolean bossWorks = lastStep > 0 && works("boss");
    if (bossWorks) {
      assertThat(pages)
          .as("the last step since %d", from)
          .anyMatch(each ->
              each.receiver().equals("boss") && each.second() <= from + FLUSH + lastStep + 35);
    }
    if (bossWorks
        || works("lead")
        || !workingContacts(team.second() - 10).isEmpty()
        || (team.defaultFallback.isPresent() && works("sms"))) {
      assertThat(pages).as("pages since %d", from).isNotEmpty();
      assertThat(team.reportsFailure()).isFalse();
    } else if (pages.isEmpty()) {
      assertThat(team.reportsFailure()).as("the built-in alert at %d", team.second()).isTrue();
    }
  }
}
