package tocsin.server.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static tocsin.server.release.EventsFixtureGenerator.ALERTMANAGER;
import static tocsin.server.release.EventsFixtureGenerator.ENDED;
import static tocsin.server.release.EventsFixtureGenerator.STARTED;
import static tocsin.server.release.EventsFixtureGenerator.TOCSIN;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool.Description;
import tocsin.alerts.AlertSchema;
import tocsin.config.settings.Settings;
import tocsin.events.EventSchema;
import tocsin.events.EventSender;
import tocsin.events.WebhookMessage;
import tocsin.events.WebhookMessage.Cause;
import tocsin.events.WebhookMessage.Item;
import tocsin.labels.Labels;
import tocsin.outbox.OutboxEntry;
import tocsin.outbox.OutboxSchema;
import tocsin.yaml.Problems;

/// The events, pages and undelivered alert of [EventsFixtureGenerator]. The fields of an event's
/// record are not public, so each is asserted by what a resumed member does with it. Times are
/// seconds from the fixture's origin.
@ParameterizedClass
@EnumSource(value = Recording.class, from = "DIRECTORY_0_9_0")
final class ReleasedEventsTest {
  @Parameter private Recording recording;
  private DataFixture fixture;

  @BeforeEach
  void extract(@TempDir Path folder) throws IOException {
    fixture = recording.extract("-events", folder);
  }

  /// A record lasts for a day after its alert's expiry, or after its resolution.
  @Test
  void eachKeyHasARecord() throws IOException {
    assertThat(fixture.entries(EventSchema.MAP).entrySet())
        .extracting(
            each -> each.getKey().sender(),
            each -> each.getKey().hash(),
            each ->
                Duration.between(
                        fixture.origin(), EventSchema.MAP.expiresAt(each.getKey(), each.getValue()))
                    .toHours())
        .containsExactlyInAnyOrder(
            // shop
            tuple("uptime", -8539117053528582000L, 192L),
            // blog and wiki
            tuple("uptime", -908252065171327897L, 24L),
            tuple("uptime", 8150898953782981419L, 24L),
            // LinkDown and Returned
            tuple("site", 7358231771763986962L, 37L),
            tuple("site", 3424047900783027353L, 37L),
            // DiskFull, DiskSlow and Finished
            tuple("site", 8816226397289863051L, 24L),
            tuple("site", 5644643378377999268L, 24L),
            tuple("site", -6885860278345165594L, 24L));
  }

  @Test
  void aResumedMemberRepeatsNoPageAndReopensNothing() throws Exception {
    try (var member = resume()) {
      member.run(Map.of(), 150);

      assertThat(firing(member, "DiskFull", "DiskSlow", "LinkDown", "Finished"))
          .containsExactly("DiskFull", "DiskSlow", "LinkDown");
      assertThat(List.of(fires(member, event("shop")), fires(member, event("blog"))))
          .containsExactly(true, false);
      assertThat(member.notifications())
          .map(each -> each.groupLabels().get("alertname"))
          .doesNotContain("DiskFull", "DiskSlow", "LinkDown", "Finished", "uptime", "TocsinPage");
    }
  }

  @Test
  void keysInPagerDutysFormatAreResolvedAndTriggeredAgain() throws Exception {
    EventSender uptime = sender("uptime");
    Alert blog = event("blog");
    try (var member = resume()) {
      member.apply(pipeline -> pipeline.events().resolve(uptime, "shop"));
      member.apply(pipeline ->
          pipeline
              .events()
              .trigger(uptime, new Description(blog.labels(), Labels.EMPTY, ""), false));
      member.run(Map.of(), 150);

      assertThat(List.of(fires(member, event("shop")), fires(member, blog)))
          .containsExactly(false, true);
      assertThat(member.pages("uptime")).anyMatch(page -> page.startsWith("firing"));
    }
  }

  /// Only the record leads from the webhook's labels to the alert's.
  @Test
  void aResolutionEndsItsAlertAfterAnEditOfTheSendersLabels() throws Exception {
    EventSender site = sender("site");
    var edited = new EventSender("site", site.key(), Labels.of("team", "bank"), site.timeout());
    try (var member = resume()) {
      Item item = item(edited, "LinkDown", started(), Optional.of(fixture.stopped()));
      report(
          member,
          edited,
          new WebhookMessage("", true, Cause.CHANGE, 0, 0, List.of(), List.of(item)));

      assertThat(firing(member, "DiskFull", "LinkDown")).containsExactly("DiskFull");
    }
  }

  /// The first message gives no reason, so `DiskSlow` gets its sender's whole timeout.
  @Test
  void aResolvedGroupEndsOnlyTheAlertsThatWereSentTogether() throws Exception {
    try (var member = resume()) {
      EventSender site = sender("site");
      List<Item> slow = List.of(item(site, "DiskSlow", started(), Optional.empty()));
      report(
          member, site, new WebhookMessage("disks", false, Cause.UNKNOWN, 0, 0, slow, List.of()));
      reportResolved(member, "DiskFull", started(), fixture.stopped());
      member.run(Map.of(), fixture.second(fixture.stopped()) + 590);
      assertThat(firing(member, "DiskFull", "DiskSlow", "LinkDown"))
          .containsExactly("DiskSlow", "LinkDown");

      member.run(Map.of(), fixture.second(fixture.stopped()) + 630);
      assertThat(firing(member, "DiskFull", "DiskSlow", "LinkDown")).containsExactly("LinkDown");
    }
  }

  @Test
  void aLateResolutionOfAnEarlierIncidentEndsNothing() throws Exception {
    Instant earlier = started().minus(Duration.ofHours(1));
    try (var member = resume()) {
      reportResolved(member, "DiskFull", earlier, earlier.plusSeconds(60));
      member.run(Map.of(), 150);

      assertThat(firing(member, "DiskFull", "DiskSlow")).containsExactly("DiskFull", "DiskSlow");
    }
  }

  @Test
  void anIncidentAfterTheReportedEndPagesAtOnce() throws Exception {
    try (var member = resume()) {
      reportFiring(member, "Finished", "Finished", fixture.origin().minus(ENDED).plusSeconds(1));
      member.run(Map.of(), fixture.second(fixture.stopped()) + 20);

      assertThat(member.pages("Finished")).singleElement().asString().startsWith("firing");
    }
  }

  /// The one gap took 50 s. `LinkDown` was never repeated, so it has its sender's timeout.
  @Test
  void theLearntRepeatIntervalStillLimitsAnAlertsLife() throws Exception {
    Duration learnt = lifetime(stored("DiskFull"));
    assertThat(learnt).isBetween(Duration.ofSeconds(150), Duration.ofSeconds(153));
    try (var member = resume()) {
      reportFiring(member, "disks", "DiskFull", started());
      reportFiring(member, "disks", "LinkDown", started());

      assertThat(current(member, stored("DiskFull")).map(ReleasedEventsTest::lifetime))
          .contains(learnt);
      assertThat(current(member, stored("LinkDown")).map(ReleasedEventsTest::lifetime))
          .contains(Duration.ofHours(13));
    }
  }

  /// The release stored it as resolved, with a trigger that is due five minutes after that.
  @Test
  void anAlertThatReturnedWithItsOldStartFiresWithinFiveMinutes() throws Exception {
    Alert returned = stored("Returned");
    assertThat(returned.isResolved(fixture.stopped())).isTrue();
    int due = fixture.second(returned.endsAt().plus(Duration.ofMinutes(5))) + 1;
    try (var member = resume()) {
      member.run(Map.of(), due);
      assertThat(fires(member, returned)).isTrue();

      member.run(Map.of(), due + 5);
      assertThat(member.pages("Returned")).filteredOn(page -> page.startsWith("firing")).hasSize(1);
    }
  }

  @Test
  void theOutboxHasAnAlertsOffsetsAndEmptyAnnotation() throws IOException {
    assertThat(fixture.entries(OutboxSchema.MAP).values())
        .flatExtracting(OutboxEntry::ends)
        .extracting(
            Alert::name, Alert::startsAt, Alert::offsets, each -> each.annotations().toMap())
        .containsExactly(
            tuple(
                "Abroad",
                fixture.origin(),
                new Alert.Offsets(ZoneOffset.ofHoursMinutes(5, 30), ZoneOffset.ofHours(-8)),
                Map.of("runbook", "")));
  }

  @Test
  void pagesToAPersonAndAScheduleTakeTheirNextSteps() throws Exception {
    assertThat(alerts("TocsinPage"))
        .map(page -> page.labels().get("tocsin_receiver"))
        .containsExactlyInAnyOrder("person:ben", "schedule:database");
    try (var member = resume()) {
      member.run(Map.of(), 500);

      assertThat(member.notifications())
          .filteredOn(each -> each.groupLabels().get("alertname").equals("TocsinPage"))
          .extracting(
              each -> each.receiver(),
              each -> Duration.between(each.alerts().getFirst().startsAt(), each.now()).toMinutes())
          .containsExactly(tuple("ben-call", 5L), tuple("eve-call", 6L));
    }
  }

  /// A backup leaves out the file `alive`.
  @Test
  void theLauncherKnowsThatTheMemberHadOnlyAlerts() throws Exception {
    Process shell =
        new ProcessBuilder(
                "sh",
                "-euc",
                ". tools/compiler.sh; find_work \"$0\" --tocsin.config=a; printf %s"
                    + " \"$alerts_only\"",
                fixture.data().toString())
            .directory(Path.of(System.getProperty("tocsin.root")).toFile())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8))
        .isEqualTo(recording.isBackup() ? "" : "1");
    assertThat(shell.waitFor()).isZero();
  }

  private ResumedMember resume() throws IOException {
    return new ResumedMember(
        recording.isBackup() ? "restored" : "fixture",
        fixture,
        Duration.ofSeconds(10),
        ALERTMANAGER,
        TOCSIN,
        "groups: []");
  }

  private Instant started() {
    return fixture.origin().minus(STARTED);
  }

  private static void reportFiring(ResumedMember member, String group, String name, Instant start) {
    EventSender site = sender("site");
    List<Item> firing = List.of(item(site, name, start, Optional.empty()));
    report(member, site, new WebhookMessage(group, false, Cause.CHANGE, 0, 0, firing, List.of()));
  }

  private static void reportResolved(
      ResumedMember member, String name, Instant start, Instant end) {
    EventSender site = sender("site");
    List<Item> resolved = List.of(item(site, name, start, Optional.of(end)));
    report(
        member, site, new WebhookMessage("disks", true, Cause.CHANGE, 0, 0, List.of(), resolved));
  }

  private static void report(ResumedMember member, EventSender sender, WebhookMessage message) {
    member.apply(pipeline -> pipeline.events().report(sender, message));
  }

  private static Item item(EventSender sender, String name, Instant start, Optional<Instant> end) {
    Labels sent = Labels.of("alertname", name);
    return new Item(
        sent, new Description(sender.labelsOf(sent), Labels.EMPTY, ""), Optional.of(start), end);
  }

  private static EventSender sender(String name) {
    return Settings.read(Path.of("tocsin.yml"), TOCSIN, new Problems()).eventSenders().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /// Those of some stored alerts that now fire.
  private List<String> firing(ResumedMember member, String... names) throws IOException {
    var firing = new ArrayList<String>();
    for (String name : names) {
      if (fires(member, stored(name))) {
        firing.add(name);
      }
    }
    return firing;
  }

  private static boolean fires(ResumedMember member, Alert stored) {
    return current(member, stored).filter(alert -> !alert.isResolved(member.now())).isPresent();
  }

  private static Optional<Alert> current(ResumedMember member, Alert stored) {
    return member.pipeline().views().alert(stored.fingerprint()).map(view -> view.alert());
  }

  private static Duration lifetime(Alert alert) {
    return Duration.between(alert.updatedAt(), alert.endsAt());
  }

  private Alert stored(String name) throws IOException {
    return Iterables.getOnlyElement(alerts(name));
  }

  private Alert event(String key) throws IOException {
    return alerts("uptime").stream()
        .filter(alert -> alert.labels().get("dedup_key").equals(key))
        .findFirst()
        .orElseThrow();
  }

  private List<Alert> alerts(String name) throws IOException {
    return fixture.entries(AlertSchema.of(Duration.ofDays(1))).values().stream()
        .filter(alert -> alert.name().equals(name))
        .toList();
  }
}
