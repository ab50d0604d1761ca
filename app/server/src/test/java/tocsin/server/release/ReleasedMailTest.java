package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static tocsin.server.release.MailFixtureGenerator.ALERTMANAGER;
import static tocsin.server.release.MailFixtureGenerator.ANA;
import static tocsin.server.release.MailFixtureGenerator.BEN;
import static tocsin.server.release.MailFixtureGenerator.CY;
import static tocsin.server.release.MailFixtureGenerator.TOCSIN;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.alert.Alert;
import tocsin.notify.Notification;
import tocsin.pipeline.DeferredSchema;
import tocsin.testkit.Await;

/// Mail that a release had delivered to only some recipients reaches the others.
/// [MailFixtureGenerator] has the story of each mail.
final class ReleasedMailTest {
  /// Longer than the shortest pause between two retries, and than several flushes.
  private static final Duration QUIET = Duration.ofSeconds(6);

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource(from = "DIRECTORY_0_5_0")
  void twoMailsWaitForRecipientsAndOneIsComplete(Recording recording) throws IOException {
    DataFixture fixture = recording.extract("-mail", folder);

    assertThat(fixture.entries(DeferredSchema.MAP).values())
        .extracting(
            mail -> mail.groupLabels().get("alertname"),
            mail -> mail.alerts().stream().map(Alert::name).toList(),
            Notification::isFiring,
            mail -> mail.receiverData().getOrDefault("tocsin.deferred", ""))
        .containsExactlyInAnyOrder(
            tuple("Retried", List.of(), false, ""),
            tuple("Ended", List.of("Ended"), false, BEN),
            tuple("Deferred", List.of("Deferred"), true, BEN + "\n" + CY));
  }

  /// A restored directory gets a new name, so its member must take the retries over.
  @ParameterizedTest
  @EnumSource(from = "DIRECTORY_0_5_0")
  @Tag("long")
  void eachRecipientGetsOnlyTheMailsThatWereDeferred(Recording recording) throws Exception {
    DataFixture fixture = recording.extract("-mail", folder);
    try (var server = new FixtureMailServer();
        var member = new BackdatedMember()) {
      member.open(
          recording.isBackup() ? "restored" : "fixture",
          fixture,
          ALERTMANAGER.replace("SMARTHOST", server.address()),
          TOCSIN,
          "groups: []");
      member.start();

      Await.eventually(() -> assertMails(server));
      Instant end = member.now().plus(QUIET);
      Await.until("a duplicate has had its time", () -> member.now().isAfter(end));
      assertMails(server);
    }
  }

  private static void assertMails(FixtureMailServer server) {
    assertThat(server.subjects(ANA)).isEmpty();
    assertThat(server.subjects(BEN))
        .containsExactlyInAnyOrder("Ended resolved on a", "Deferred firing on c");
    assertThat(server.subjects(CY)).containsExactly("Deferred firing on c");
  }
}
