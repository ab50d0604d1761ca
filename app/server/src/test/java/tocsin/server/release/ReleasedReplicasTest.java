package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static tocsin.server.release.ReplicasFixtureGenerator.ALERTMANAGER;
import static tocsin.server.release.ReplicasFixtureGenerator.RULES;
import static tocsin.server.release.ReplicasFixtureGenerator.TOCSIN;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.config.settings.Sources;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.ConstantLabelFinder;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.storage.ha.ElectionSchema;

/// What a member had learnt of the HA pair in [ReplicasFixtureGenerator].
@ParameterizedClass
@EnumSource(value = Recording.class, from = "DIRECTORY_0_9_0")
final class ReleasedReplicasTest {
  @Parameter private Recording recording;
  private DataFixture fixture;

  @BeforeEach
  void extract(@TempDir Path folder) throws IOException {
    fixture = recording.extract("-replicas", folder);
  }

  @Test
  void thePairHasASecondElectionForLoopbackTargets() throws IOException {
    assertThat(fixture.entries(ElectionSchema.MAP).entrySet())
        .extracting(Map.Entry::getKey, each -> each.getValue().replica())
        .containsExactlyInAnyOrder(
            tuple("{cluster=\"prod\"}", "a"), tuple("loopback{cluster=\"prod\"}", "a"));
  }

  @Test
  void onlyTheStandbysOwnHostIsStoredTwice() throws Exception {
    try (var member = resume()) {
      assertThat(series(member, "up"))
          .map(labels -> labels.get("instance"))
          .containsExactlyInAnyOrder("web-1:80", "localhost:9100", "localhost@b:9100");
    }
  }

  @Test
  void theAlertAboutTheStandbysHostContinuesWithoutAnotherPage() throws Exception {
    Labels loaded =
        Labels.of(
            "alertname", "Loaded", "cluster", "prod", "instance", "localhost:9100", "job", "node");
    try (var member = resume()) {
      member.run(Map.of(), fixture.second(fixture.stopped()) + 60);

      assertThat(member.pages("Loaded")).isEmpty();
      assertThat(member.pipeline().views().alert(loaded.fingerprint()))
          .hasValueSatisfying(view -> {
            assertThat(view.alert().startsAt()).isBefore(fixture.stopped());
            assertThat(view.alert().updatedAt()).isAfter(fixture.stopped());
            assertThat(view.alert().isResolved(member.now())).isFalse();
          });
    }
  }

  @Test
  void theExternalLabelIsRemembered() throws Exception {
    try (var member = resume()) {
      var finder =
          new ConstantLabelFinder(
              member.store(), () -> new ConstantLabelFinder.Settings(Labels.EMPTY, Map.of()));

      assertThat(finder.remembered(member.now().toEpochMilli()))
          .containsExactly(Labels.of("cluster", "prod"));
    }
  }

  @Test
  void bothJobsAreKnownToShareRequests() throws Exception {
    Labels node = Labels.of("cluster", "prod", "job", "node");
    String group = node.fingerprint().toString();
    try (var member = resume()) {
      assertThat(series(member, Sources.SHARED_REQUESTS))
          .extracting(
              labels ->
                  Labels.of(
                      "cluster", labels.get("scraped_cluster"), "job", labels.get("scraped_job")),
              labels -> labels.get("group"))
          .containsExactlyInAnyOrder(tuple(node, group), tuple(node.with("job", "web"), group));
    }
  }

  private ResumedMember resume() throws IOException {
    return new ResumedMember(
        recording.isBackup() ? "restored" : "fixture",
        fixture,
        Duration.ofSeconds(10),
        ALERTMANAGER,
        TOCSIN,
        RULES);
  }

  private static List<Labels> series(ResumedMember member, String metric) throws SourceException {
    try (var selector =
        member.store().prepare(List.of(Matcher.equal(Labels.METRIC_NAME, metric)))) {
      return selector.select(0, Long.MAX_VALUE).series().stream()
          .map(SeriesSource.Series::labels)
          .toList();
    }
  }
}
