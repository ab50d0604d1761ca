package tocsin.server.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.alert.Alert;
import tocsin.config.rules.RuleTemplates;
import tocsin.history.DiskHistory;
import tocsin.history.EventStore;
import tocsin.history.HistorySettings;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.loop.VirtualLoop;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Peers;
import tocsin.notify.Receiver;
import tocsin.notify.SendResult;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.PipelineConfig;
import tocsin.pipeline.PipelineSettings;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineOptions;
import tocsin.replica.LoneReplication;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSettings;
import tocsin.rules.SampleSink;
import tocsin.rules.memory.MemorySeries;
import tocsin.rules.replay.RuleReplay;
import tocsin.server.replay.ReplayReport.Notice;
import tocsin.server.replay.ReplayReport.Run;
import tocsin.silence.SilenceRequest;
import tocsin.yaml.Problems;

/// Records a random run of the pipeline and a rule to history files, and replays it.
class RecordedRunTest {
  private static final Instant START = Instant.parse("2026-01-05T00:00:00Z");
  private static final Instant END = START.plus(Duration.ofHours(3));
  private static final RuleSettings SETTINGS = RuleSettings.defaults("http://x");
  private static final List<RuleGroupSpec> RULES =
      RuleFile.read(
          "r.yml",
          "groups: [{name: g, rules: [{alert: Load, expr: load > 4, for: 2m}]}]",
          _ -> {},
          new Problems());
  private static final String ROUTES =
      """
      route:
        receiver: chat
        group_by: [%s]
        group_wait: %ds
        group_interval: %ds
        repeat_interval: %dm
        routes: [{matchers: [alertname=Down], receiver: pager}]
      receivers: [{name: chat}, {name: pager}]
      inhibit_rules: [{source_matchers: [alertname=Down], target_matchers: [alertname!=Down], equal: [host]}]
      """;

  private final VirtualLoop loop = new VirtualLoop(START);
  private final MemorySeries samples = new MemorySeries();
  private final List<Notice> sent = new ArrayList<>();
  private @TempDir Path folder;

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("tocsin.replay.seeds", 4));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anUnchangedConfigurationReproducesWhatWasSent(long seed) throws Exception {
    PipelineConfig config = record(new Random(seed));
    Instant from = START.plus(Duration.ofHours(1));

    assertThat(sent).hasSizeGreaterThan(10);
    assertThat(replay(config, RULES, START).notices())
        .as("evaluating the rule")
        .containsExactlyInAnyOrderElementsOf(sent);
    assertThat(toMillis(replay(config, List.of(), from).notices()))
        .as("from recorded alerts")
        .containsExactlyInAnyOrderElementsOf(
            toMillis(sent).stream().filter(each -> !each.at().isBefore(from)).toList());
  }

  @Test
  void discardingPostedAlertsIsAChange() throws Exception {
    PipelineConfig config = record(new Random(0));
    PipelineConfig discarding =
        ReplayRunTest.routes("{route: {receiver: none}, receivers: [{name: none}]}");

    var report =
        new ReplayReport(
            START,
            END,
            Night.DEFAULT,
            replay(discarding, List.of(), START),
            Optional.of(replay(config, List.of(), START)));

    assertThat(ReplaySummary.of(report).sentence())
        .startsWith(
            "23 pages would be lost. This change would have sent 0 notifications instead of "
                + sent.stream().filter(Notice::firing).count());
  }

  /// Rules truncate their alerts' times to milliseconds, and the history does not.
  private static List<Notice> toMillis(List<Notice> all) {
    return all.stream()
        .map(each ->
            new Notice(
                each.at().truncatedTo(ChronoUnit.MILLIS),
                each.receiver(),
                each.integration(),
                each.groupLabels(),
                each.firing(),
                each.reason(),
                each.alerts()))
        .toList();
  }

  private Run replay(PipelineConfig config, List<RuleGroupSpec> rules, Instant from)
      throws Exception {
    var recording =
        new Recording(EventStore.read(folder), Recording.alertNames(rules, rules), false);
    return ReplayRun.run(
        new ReplayRun.Input(
            samples,
            recording,
            from,
            END,
            Night.DEFAULT,
            EngineOptions.SERVER,
            Engine.Limits.SERVER,
            () -> 0),
        new ReplayRun.Change(rules, SETTINGS, Optional.of(config)),
        _ -> {});
  }

  private PipelineConfig record(Random random) throws IOException {
    PipelineConfig config = config(random);
    for (Instant at = START; at.isBefore(END); at = at.plusSeconds(120)) {
      samples.append(
          List.of(
              new SampleSink.Sample(
                  Labels.of("__name__", "load", "host", "h0"),
                  at.toEpochMilli(),
                  random.nextInt(10))));
    }
    var registry = new PrometheusRegistry();
    try (var history = new DiskHistory(folder, HistorySettings.standalone(1 << 30), registry)) {
      var pipeline =
          new AlertPipeline(
              new AlertPipeline.Dependencies(
                  loop,
                  Runnable::run,
                  new LoneReplication(),
                  Peers.alone("a"),
                  history,
                  () -> "s" + random.nextLong(),
                  random),
              PipelineSettings.defaults(),
              config,
              registry);
      pipeline.open();
      var dependencies =
          new RuleReplay.Dependencies(
              samples,
              RULES,
              SETTINGS,
              EngineOptions.SERVER,
              Engine.Limits.SERVER,
              RuleTemplates::new);
      var rules =
          new RuleReplay(
              loop,
              dependencies,
              _ -> dependencies.history(),
              END,
              alerts -> pipeline.putFromRules(alerts).join());
      while (loop.now().isBefore(END.minus(Duration.ofMinutes(40)))) {
        rules.advanceTo(loop.now().plusMillis(random.nextInt(1, 120_000)));
        act(pipeline, random);
      }
      rules.advanceTo(END);
    }
    return config;
  }

  /// The extra milliseconds keep flushes off the rule's evaluation times. The history does not
  /// order simultaneous timers.
  private PipelineConfig config(Random random) {
    String yaml =
        ROUTES
            .replace("%ds", "%ds7ms")
            .formatted(
                List.of("alertname", "host", "'...'").get(random.nextInt(3)),
                random.nextInt(60),
                random.nextInt(30, 400),
                random.nextInt(7, 30));
    PipelineConfig parsed = ReplayRunTest.routes(yaml);
    List<Receiver> receivers =
        parsed.receivers().stream()
            .map(each ->
                new Receiver(
                    each.name(),
                    each.labels(),
                    List.of(
                        new Integration(
                            "webhook",
                            0,
                            random.nextBoolean(),
                            false,
                            0,
                            request -> deliver(request.notification())))))
            .toList();
    return new PipelineConfig(
        parsed.route(),
        receivers,
        parsed.inhibitRules(),
        parsed.timeIntervals(),
        parsed.resolveTimeout(),
        parsed.routeLabels());
  }

  private SendResult deliver(Notification notification) {
    sent.add(
        new Notice(
            loop.now(),
            notification.receiver(),
            "webhook",
            notification.groupLabels(),
            notification.isFiring(),
            notification.reason(),
            notification.alerts().size()));
    return new SendResult.Delivered(Map.of(), "ok");
  }

  /// Silences, unsilences, acknowledges, resolves, fires or refreshes. Alerts that are left alone
  /// expire.
  private void act(AlertPipeline pipeline, Random random) {
    Instant now = loop.now();
    Labels labels =
        Labels.of(
            "alertname", random.nextBoolean() ? "Down" : "Slow", "host", "h" + random.nextInt(3));
    Optional<Alert> firing =
        pipeline
            .views()
            .alert(labels.fingerprint())
            .map(AlertView::alert)
            .filter(alert -> !alert.isResolved(now));
    Instant start = firing.map(Alert::startsAt).orElse(now.minusSeconds(random.nextInt(3) * 20L));
    Duration length = Duration.ofMillis(random.nextInt(60_000, 1_500_000));
    switch (random.nextInt(16)) {
      case 0 ->
          pipeline
              .silences()
              .put(
                  new SilenceRequest(
                      Optional.empty(),
                      List.of(Matcher.equal("host", labels.get("host"))),
                      Optional.of(now.plusSeconds(random.nextInt(50))),
                      now.plus(length),
                      "ops",
                      "test",
                      Map.of()));
      case 1 ->
          pipeline.silences().all().forEach(silence -> pipeline.silences().expire(silence.id()));
      case 2, 3 -> firing.ifPresent(alert -> pipeline.acks().put(alert, "ops", "", length));
      case 4 -> firing.ifPresent(alert -> pipeline.acks().withdraw(alert, "ops"));
      case 5, 6, 7 ->
          firing.ifPresent(alert -> pipeline.put(List.of(alert.heardAt(now).endingAt(now))).join());
      default ->
          pipeline
              .put(
                  List.of(new Alert(labels, Labels.EMPTY, start, now.plus(length), now, "", false)))
              .join();
    }
  }
}
