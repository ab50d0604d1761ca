package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.labels.Matcher;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.Receiver;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.Person;
import tocsin.oncall.Rosters;
import tocsin.oncall.Rotation;
import tocsin.oncall.Schedule;
import tocsin.oncall.Step;
import tocsin.oncall.StepFilter;
import tocsin.outbox.DeliveryPolicy;
import tocsin.outbox.IntegrationId;
import tocsin.outbox.OutboxEntry;
import tocsin.pipeline.World.Member;
import tocsin.receipt.FollowUp;
import tocsin.receipt.Receipt;
import tocsin.receipt.Replies;
import tocsin.receipt.Ticket;
import tocsin.receipt.Urgency;

/// Ana is on call. She gets `first` at once and `second` after ten minutes. Groups are first
/// flushed at 10 s. A request takes a second, and its outcome is known 20 s later.
final class PhonesTest {
  private static final FollowUp.Ended UNANSWERED =
      new FollowUp.Ended(Receipt.State.NOT_ANSWERED, "the call was not answered (busy)");
  private static final FollowUp.Ended REACHED =
      new FollowUp.Ended(Receipt.State.REACHED, "the call was answered");

  private final World world = new World();
  private final List<Member> members = new ArrayList<>();
  private final List<Notification> accepted = new ArrayList<>();
  private final List<String> sent = new ArrayList<>();
  private final List<Instant> polls = new ArrayList<>();
  private FollowUp first = new Provider(Optional.of("ana"));
  private FollowUp second = new Provider(Optional.empty());
  private Optional<Duration> every = Optional.empty();
  private FollowUp.Result outcome = REACHED;
  private Consumer<Member> load = _ -> {};
  private final Map<Notification, SendRequest> requests = new HashMap<>();
  private int failures;
  private boolean sendResolved;

  /// The members whose requests to `first` are refused.
  private Set<String> refused = Set.of();

  private class Provider implements FollowUp {
    private final Optional<String> phone;

    Provider(Optional<String> phone) {
      this.phone = phone;
    }

    @Override
    public Duration lifetime() {
      return Duration.ofMinutes(15);
    }

    @Override
    public Optional<String> phone() {
      return phone;
    }

    @Override
    public FollowUp.Result poll(String id) {
      polls.add(world.loop.now());
      return accepted.get(Integer.parseInt(id)).now().plusSeconds(20).isAfter(world.loop.now())
          ? new FollowUp.Pending()
          : outcome;
    }
  }

  private final class Ringing extends Provider implements FollowUp.Alarm {
    private final boolean acknowledges;

    Ringing(boolean acknowledges) {
      super(Optional.empty());
      this.acknowledges = acknowledges;
    }

    @Override
    public boolean acknowledges(boolean isPersonal) {
      return acknowledges && isPersonal;
    }

    @Override
    public FollowUp.Result cancel(String id) {
      if (failures-- > 0) {
        return new FollowUp.Failed("503");
      }
      sent.add("cancel " + id);
      return new FollowUp.Ended(Receipt.State.CANCELLED, "the alarm was cancelled");
    }
  }

  private Receiver receiver(String name, FollowUp followUp) {
    var notifier =
        new Notifier() {
          @Override
          public SendResult send(SendRequest request) {
            Notification notification = request.notification();
            if (name.equals("first") && refused.contains(world.sender)) {
              return OnCallWorld.REFUSED;
            }
            if (failures-- > 0) {
              return new SendResult.Retryable(
                  Duration.ZERO, SendResult.FailureReason.RATE_LIMITED, "429");
            }
            String id = String.valueOf(accepted.size());
            accepted.add(notification);
            sent.add(
                "%ds %s %d"
                    .formatted(
                        Duration.between(world.start, world.loop.now()).toSeconds(),
                        name,
                        notification.alerts().size()));
            requests.put(notification, request);
            return new SendResult.Delivered(Map.of(), "queued")
                .withTicket(new Ticket(id, "reply-" + id));
          }

          @Override
          public Optional<FollowUp> followUp() {
            return Optional.of(followUp);
          }
        };
    return new Receiver(
        name, List.of(new Integration("twilio", 0, sendResolved, false, 0, notifier)));
  }

  private Member startThree() {
    world.sendTakes = Duration.ofSeconds(1);
    var ana =
        new Person(
            "ana",
            List.of(),
            List.of(
                new Person.Contact("first", Duration.ZERO, every, StepFilter.NONE),
                new Person.Contact(
                    "second", Duration.ofMinutes(10), Optional.empty(), StepFilter.NONE)));
    var rotation =
        new Rotation(
            List.of("ana"),
            ZoneOffset.UTC,
            LocalDateTime.ofInstant(world.start, ZoneOffset.UTC),
            Duration.ofDays(7),
            Optional.empty(),
            0,
            List.of());
    var onCall =
        new OnCallConfig(
            Optional.empty(),
            Map.of(
                "pager",
                List.of(
                    new Step(new Step.ToSchedule("db", false), Duration.ZERO, Optional.empty()))),
            Map.of(),
            Map.of(
                "db",
                new Schedule(
                    "db",
                    Optional.empty(),
                    ZoneOffset.UTC,
                    "second",
                    List.of(rotation),
                    Map.of("ana", ana),
                    Schedule.Reporting.DEFAULT,
                    Optional.empty(),
                    Optional.empty())),
            Map.of());
    PipelineConfig config =
        world
            .config(
                World.groupedByName(
                    Optional.of(Duration.ofSeconds(10)),
                    Optional.of(Duration.ofMinutes(5)),
                    Optional.of(Duration.ofHours(4))))
            .withReceivers(
                List.of(
                    new Receiver("pager", List.of()),
                    receiver("first", first),
                    receiver("second", second)));
    load = member -> OnCallReload.use(member.pipeline, config, onCall);
    List.of("a", "b", "c").forEach(this::start);
    return members.getFirst();
  }

  private void start(String name) {
    members.add(world.start(name));
    load.accept(members.getLast());
  }

  private Alert fire(String name) {
    Alert alert = world.firingForADay(name, "1");
    members.getLast().post(alert);
    return alert;
  }

  private List<String> history(Alert alert) {
    return members.stream()
        .flatMap(member -> member.pipeline.history().of(alert.fingerprint(), 100).stream())
        .map(event -> event.kind().word() + ": " + event.detail())
        .toList();
  }

  @Test
  void anUnansweredCallAboutAnAlertThatJoinedATakenGroupStartsTheNextStep() {
    Member member = startThree();
    Alert taken = fire("Down");
    world.advance(60);
    var _ =
        member
            .pipeline
            .responders()
            .takenGroups()
            .take(List.of(taken), "ana", "", Duration.ofDays(1), Optional.empty());
    outcome = UNANSWERED;
    Alert joining = world.firingForADay("Down", "2");
    member.post(joining);
    world.advance(450);

    assertThat(member.pipeline.acks().of(joining)).isEmpty();
    assertThat(sent).containsExactly("11s first 1", "311s first 2", "336s second 1");
  }

  @ParameterizedTest
  @EnumSource(names = {"NOT_ANSWERED", "NOT_DELIVERED"})
  void aRequestThatReachesNobodyStartsTheNextStep(Receipt.State state) {
    outcome = new FollowUp.Ended(state, "it failed");
    startThree();
    Alert alert = fire("Down");
    world.advance(900);

    assertThat(sent).containsExactly("11s first 1", "36s second 1");
    assertThat(history(alert)).filteredOn("failed: it failed"::equals).hasSize(2);
    for (Member member : members) {
      assertThat(World.why(member, alert)).startsWith("Sent to first, but it failed");
      assertThat(
              member.pipeline.explain(alert.fingerprint(), List.of()).orElseThrow().reason().code())
          .isEqualTo(state.label());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 30})
  void aCallThatIsRefusedToAllMembersStartsTheNextStepInFiveSeconds(int groups) {
    refused = Set.of("a", "b", "c");
    world.peerStep = Duration.ofSeconds(15);
    startThree();
    IntStream.range(0, groups).forEach(i -> fire("Down" + i));
    world.advance(300);

    assertThat(sent).hasSize(groups).allMatch(line -> line.matches("1[6-9]s second 1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c", "a b", "a c", "b c"})
  void aCallThatIsRefusedToSomeMembersIsMadeOnceByAnother(String stale) {
    refused = Set.of(stale.split(" "));
    world.peerStep = Duration.ofSeconds(15);
    startThree();
    fire("Down");
    world.advance(300);

    assertThat(sent).singleElement().asString().matches("1[1-5]s first 1");
  }

  @Test
  void aMissedCallToARoutesReceiverIsRepeatedAndReachesTheFallback() {
    outcome = UNANSWERED;
    world.outbox =
        World.outbox(
            Optional.empty(),
            Optional.of(new DeliveryPolicy.Fallback("second", Duration.ofMinutes(2))));
    PipelineConfig config =
        world
            .config(
                World.groupedByName(
                    Optional.of(Duration.ofSeconds(10)), Optional.empty(), Optional.empty()))
            .withReceivers(List.of(receiver("pager", first), receiver("second", second)));
    load = member -> OnCallReload.use(member.pipeline, config, OnCallConfig.NONE);
    List.of("a", "b", "c").forEach(this::start);
    fire("Down");
    world.advance(100);
    assertThat(sent).containsExactly("10s pager 1");
    assertThat(members.getFirst().pipeline.notifications().outboxEntries().open())
        .singleElement()
        .matches(entry -> entry.outboxEntry().state() == OutboxEntry.State.DEAD);

    world.advance(100);
    assertThat(sent).filteredOn(line -> line.contains("pager")).hasSize(2);
    assertThat(sent).filteredOn(line -> line.matches("13\\ds second 1")).hasSize(1);

    outcome = REACHED;
    world.advance(3_600);
    assertThat(sent).hasSize(4).last().asString().contains("pager");
    assertThat(members.getFirst().pipeline.notifications().outboxEntries().open()).isEmpty();
  }

  @Test
  void anAnsweredCallLeavesTheNextStepAtItsTime() {
    startThree();
    Alert alert = fire("Down");
    world.advance(605);
    assertThat(polls).hasSize(4);
    world.advance(100);

    assertThat(sent).containsExactly("11s first 1", "611s second 1");
    assertThat(history(alert)).contains("held: the call was answered");
  }

  @Test
  void aRepeatedCallDoesNotRepeatTheStepThatItBroughtForward() {
    every = Optional.of(Duration.ofMinutes(5));
    outcome = UNANSWERED;
    startThree();
    fire("Down");
    world.advance(100);
    outcome = REACHED;
    world.advance(700);

    assertThat(sent).containsExactly("11s first 1", "36s second 1", "311s first 1", "611s first 1");
  }

  @Test
  void aFailureBeforeAnAcknowledgementDoesNotCountAfterIt() {
    outcome = UNANSWERED;
    Member member = startThree();
    Alert alert = fire("Down");
    world.advance(100);
    outcome = REACHED;
    var _ = member.pipeline.acks().put(alert, "ana", "", Duration.ofSeconds(100));
    world.advance(400);

    assertThat(sent).containsExactly("11s first 1", "36s second 1", "201s first 1");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aPeerPollsForAMemberThatWasKilled(int killed) {
    outcome = UNANSWERED;
    startThree();
    fire("Down");
    world.advance(13);
    members.get(killed).kill();
    world.advance(60);

    assertThat(sent).map(line -> line.split(" ", 2)[1]).containsExactly("first 1", "second 1");
  }

  @Test
  void pollingEndsIfThereIsNoOutcome() {
    outcome = new FollowUp.Failed("503");
    startThree();
    Alert alert = fire("Down");
    world.advance(3_600);

    assertThat(polls.getLast()).isBefore(world.start.plusSeconds(1_600));
    assertThat(history(alert)).contains("held: the provider reported no outcome");
  }

  @Test
  void aStormCausesOneCallAMinute() {
    startThree();
    IntStream.range(0, 500).forEach(i -> fire("Down" + i));
    world.advance(80);
    IntStream.range(500, 520).forEach(i -> fire("Down" + i));
    world.advance(300);

    assertThat(sent).containsExactly("11s first 1", "72s first 499", "133s first 20");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void theMinuteOutlastsTheCaller(int killed) {
    startThree();
    IntStream.range(0, 30).forEach(i -> fire("Down" + i));
    world.advance(30);
    members.get(killed).kill();
    world.advance(300);

    assertThat(sent).hasSize(2).last().asString().matches("7[1-5]s first 29");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aMemberThatIsLateDoesNotCallBesideItsPeer(int late) {
    startThree();
    IntStream.range(0, 30).forEach(i -> fire("Down" + i));
    world.advance(9);
    members.get(late).pause(Duration.ofMillis(3_001));
    world.advance(300);

    assertThat(accepted).hasSize(2).flatMap(Notification::alerts).hasSize(30);
    assertThat(Duration.between(accepted.getFirst().now(), accepted.getLast().now()))
        .isGreaterThan(Duration.ofMinutes(1));
  }

  @Test
  void twoReceiversShareTheMinuteOfTheirPhone() {
    second = first;
    outcome = UNANSWERED;
    startThree();
    fire("Down");
    world.advance(300);

    assertThat(sent).containsExactly("11s first 1", "72s second 1");
  }

  @Test
  void anAttemptThatMadeNoCallDoesNotUseTheMinute() {
    failures = 1;
    startThree();
    fire("Down");
    world.advance(20);

    assertThat(sent).hasSize(1);
  }

  @Test
  void anAcknowledgementStopsACallThatWaitsAndFreesItsMinute() {
    Member member = startThree();
    fire("One");
    world.advance(20);
    Alert waiting = fire("Two");
    world.advance(20);
    var _ = member.pipeline.acks().put(waiting, "ana", "", Duration.ofHours(1));
    world.advance(40);
    fire("Three");
    world.advance(100);

    assertThat(sent).containsExactly("11s first 1", "91s first 1");
  }

  @Test
  void aReplyAtAnyMemberStopsEveryStepAndWorksOnce() {
    every = Optional.of(Duration.ofMinutes(2));
    Member member = startThree();
    Alert alert = fire("Down");
    world.advance(15);
    Alert other = fire("Other");
    assertThat(reply(member, "second", "reply-0")).isEqualTo(Replies.Result.UNKNOWN);
    assertThat(reply(member, "first", "reply-0")).isEqualTo(Replies.Result.ACKNOWLEDGED);
    assertThat(members.getLast().pipeline.acks().of(alert).orElseThrow().by()).isEqualTo("ana");
    assertThat(member.pipeline.acks().of(other)).isEmpty();
    var _ = member.pipeline.acks().put(other, "ben", "", Duration.ofHours(1));
    world.advance(900);
    assertThat(sent).containsExactly("11s first 1");

    var _ = member.pipeline.acks().withdraw(alert, "ben");
    assertThat(reply(members.get(1), "first", "reply-0")).isEqualTo(Replies.Result.REPEATED);
    assertThat(member.pipeline.acks().of(alert)).isEmpty();
  }

  @Test
  void aReplyDoesNotAcknowledgeALaterOccurrence() {
    Member member = startThree();
    fire("Down");
    world.advance(60);
    member.post(world.resolved("Down", "1"));
    world.advance(600);
    Alert again = fire("Down");
    world.advance(1);

    assertThat(reply(member, "first", "reply-0")).isEqualTo(Replies.Result.NOT_FIRING);
    assertThat(member.pipeline.acks().of(again)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"acknowledged", "silenced", "resolved"})
  void anAlarmIsCancelledOnceAllItsAlertsAre(String handled) {
    first = new Ringing(false);
    Member member = startThree();
    Alert alert = fire("Down");
    member.post(world.firing("Down", "2"));
    world.advance(20);
    member.post(world.resolved("Down", "2"));
    world.advance(20);
    assertThat(sent).containsExactly("11s first 2");

    failures = 1;
    switch (handled) {
      case "acknowledged" -> member.pipeline.acks().put(alert, "ben", "", Duration.ofHours(1));
      case "silenced" -> member.silence(Duration.ofHours(1), Matcher.equal("instance", "1"));
      default -> member.post(world.resolved("Down", "1"));
    }
    world.advance(13);
    assertThat(sent).containsExactly("11s first 2", "cancel 0");
    world.advance(900);
    assertThat(sent).hasSize(2);
    assertThat(polls).isEmpty();
  }

  @Test
  void anAlertThatReturnsAfterItsAlarmWasCancelledRingsAgain() {
    first = new Ringing(false);
    Member member = startThree();
    fire("Down");
    world.advance(20);
    member.post(world.resolved("Down", "1"));
    world.advance(20);
    fire("Down");
    world.advance(300);

    assertThat(sent).containsExactly("11s first 1", "cancel 0", "311s first 1");
  }

  @Test
  void anAlarmOutlastsAnOutageInWhichItsAlertCouldNotBeRefreshed() {
    first = new Ringing(false);
    startThree().post(world.firing("Down", "1"));
    world.advance(20);
    members.forEach(Member::kill);
    world.advance(320);
    world.settling = Duration.ofSeconds(15);
    List.of("a", "b", "c").forEach(this::start);
    world.advance(30);
    members.getLast().post(world.firing("Down", "1"));
    world.advance(30);

    assertThat(sent).containsExactly("11s first 1");
  }

  @Test
  void theResolutionFollowsACancelledAlarm() {
    first = new Ringing(false);
    sendResolved = true;
    Member member = startThree();
    fire("Down");
    world.advance(20);
    member.post(world.resolved("Down", "1"));
    world.advance(900);

    assertThat(sent).containsExactly("11s first 1", "cancel 0", "311s first 1");
    assertThat(accepted.getLast().isFiring()).isFalse();
  }

  @Test
  void anAlarmThatExpiresStartsTheNextStep() {
    first = new Ringing(true);
    outcome = new FollowUp.Ended(Receipt.State.NOT_ANSWERED, "the alarm expired");
    startThree();
    fire("Down");
    world.advance(900);

    assertThat(sent).containsExactly("11s first 1", "36s second 1");
  }

  @Test
  void stoppingAnAlarmAcknowledges() {
    first = new Ringing(true);
    outcome = new FollowUp.Ended(Receipt.State.ACKNOWLEDGED, "From the app");
    Member member = startThree();
    Alert alert = fire("Down");
    world.advance(900);

    assertThat(member.pipeline.acks().of(alert).orElseThrow().words())
        .startsWith("by ana")
        .endsWith("From the app");
    assertThat(sent).containsExactly("11s first 1");
    assertThat(polls)
        .map(at -> Duration.between(world.start, at).toSeconds())
        .containsExactly(17L, 23L, 29L, 35L);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aKeyAtAnyMemberCancelsTheAlarm(int at) {
    second = new Provider(Optional.of("ana"));
    first = new Ringing(false);
    startThree();
    fire("Down");
    world.advance(620);
    members.get((at + 1) % 3).kill();
    reply(members.get(at), "second", "reply-1");
    world.advance(30);

    assertThat(sent).containsExactly("11s first 1", "611s second 1", "cancel 0");
  }

  private Urgency lastUrgency(Alert alert) {
    return requests.get(accepted.getLast()).urgency(alert);
  }

  @ParameterizedTest
  @EnumSource(names = {"UNANSWERED", "REASSIGNED", "ACKNOWLEDGED"})
  void aPartialRecoverySaysWhetherTheRestNeedsThePerson(Urgency expected) {
    sendResolved = true;
    Member member = startThree();
    Alert alert = fire("Down");
    member.post(world.firingForADay("Down", "2"));
    world.advance(20);
    assertThat(lastUrgency(alert)).isEqualTo(Urgency.NEW);
    if (expected == Urgency.ACKNOWLEDGED) {
      var _ = member.pipeline.acks().put(alert, "ana", "", Duration.ofHours(1));
    } else if (expected == Urgency.REASSIGNED) {
      Rosters rosters = member.pipeline.onCallHost().rosters();
      var _ =
          rosters.add(
              rosters.get("db").orElseThrow().schedule(),
              new Rosters.Request(
                  Optional.empty(),
                  Optional.of("ana"),
                  world.start,
                  world.start.plusSeconds(9_000),
                  "",
                  ""));
    }
    world.advance(20);
    member.post(world.resolved("Down", "2"));
    world.advance(330);
    accepted.removeIf(each -> !each.receiver().equals("first"));

    assertThat(accepted.getLast().reason()).isEqualTo("some alerts resolved");
    assertThat(lastUrgency(alert)).isEqualTo(expected);
  }

  @Test
  void aStormSharesRequestsAtTheIntegrationsOwnPace() {
    first =
        new Provider(Optional.of("ana")) {
          @Override
          public Duration gap() {
            return Duration.ofSeconds(15);
          }
        };
    startThree();
    IntStream.range(0, 60).forEach(i -> fire("Down" + i));
    world.advance(100);

    assertThat(sent).containsExactly("11s first 1", "27s first 59");
  }

  private Replies.Result reply(Member member, String receiver, String key) {
    var result =
        member
            .pipeline
            .replies()
            .acknowledge(Set.of(new IntegrationId(receiver, "twilio", 0)), key, "")
            .toCompletableFuture();
    world.advance(1);
    assertThat(result).isDone();
    return result.join();
  }
}
