package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.release.SourcesFixtureGenerator.ALERTMANAGER;
import static tocsin.server.release.SourcesFixtureGenerator.KILLED;
import static tocsin.server.release.SourcesFixtureGenerator.PAGER;
import static tocsin.server.release.SourcesFixtureGenerator.RULES;
import static tocsin.server.release.SourcesFixtureGenerator.TOCSIN;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.alerts.AlertSchema;
import tocsin.labels.Labels;
import tocsin.rules.AlertState;
import tocsin.rules.RuleStateSchema;
import tocsin.testkit.Await;

/// The timers and alerts that a release kept for each source of a `per_source` group are continued.
/// [SourcesFixtureGenerator] has the story of each source. Times are seconds from the fixture's
/// origin, rounded down to the group's interval.
final class ReleasedSourcesTest {
  @TempDir private Path folder;
  private DataFixture fixture;
  private int nextScrape = KILLED;

  @ParameterizedTest
  @EnumSource(from = "DIRECTORY_0_5_0")
  void eachSourceHasItsOwnTimersAndAlerts(Recording recording) throws IOException {
    fixture = recording.extract("-sources", folder);

    assertThat(fixture.entries(RuleStateSchema.MAP).values())
        .map(alert -> name(alert.labels()) + " " + describe(alert.state().orElseThrow()))
        .containsExactlyInAnyOrder(
            "Firing eu firing from 10",
            "Firing us firing from 14",
            "Pending eu pending from 10",
            "Pending us pending from 14");
    assertThat(fixture.entries(AlertSchema.of(Duration.ZERO)).values())
        .map(alert -> name(alert.labels()) + " from " + fixture.evaluation(alert.startsAt()))
        .containsExactlyInAnyOrder(
            "Firing eu from 10",
            "Firing us from 14",
            "TocsinSourceSilent ap from " + silentSince(recording));
  }

  /// A restored directory gets a new name, so its member must take the groups over.
  @ParameterizedTest
  @EnumSource(from = "DIRECTORY_0_5_0")
  @Tag("long")
  void timersEndOnTimeAndAlertsResolveWithoutAnotherPage(Recording recording) throws Exception {
    fixture = recording.extract("-sources", folder);
    try (var server = new FixtureMailServer();
        var member = new BackdatedMember()) {
      member.open(
          recording.isBackup() ? "restored" : "fixture",
          fixture,
          ALERTMANAGER.replace("SMARTHOST", server.address()),
          TOCSIN,
          RULES);
      sendDueScrapes(member);
      member.start();

      Await.eventually(() -> {
        sendDueScrapes(member);
        assertThat(server.subjects(PAGER))
            .map(this::withRelativeTime)
            .containsExactlyInAnyOrder(
                "Pending eu firing from 46",
                "Pending us firing from 50",
                "Firing us resolved from 14",
                "Pending us resolved from 50",
                "TocsinSourceSilent ap resolved from " + silentSince(recording));
      });
    }
  }

  /// When the release noticed the silence. 0.4.0 has no such fixture.
  private static int silentSince(Recording recording) {
    return recording.byRelease(0, 24, 26, 28, 28, 28);
  }

  private void sendDueScrapes(BackdatedMember member) {
    while (nextScrape <= fixture.second(member.now())) {
      member.write(SourcesFixtureGenerator.scrapes(fixture.origin(), nextScrape++));
    }
  }

  private String withRelativeTime(String subject) {
    int time = subject.lastIndexOf(' ') + 1;
    return subject.substring(0, time)
        + fixture.evaluation(Instant.ofEpochSecond(Long.parseLong(subject.substring(time))));
  }

  private String describe(AlertState state) {
    return switch (state) {
      case AlertState.Pending pending -> "pending from " + fixture.evaluation(pending.activeAt());
      case AlertState.Firing firing -> "firing from " + fixture.evaluation(firing.firedAt());
      case AlertState.Resolved _ -> "resolved";
    };
  }

  private static String name(Labels alert) {
    return alert.get("alertname") + " " + alert.get("site");
  }
}
