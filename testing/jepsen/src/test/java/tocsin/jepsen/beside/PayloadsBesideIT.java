package tocsin.jepsen.beside;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Waiting;

/// Compares provider requests with Alertmanager's, for every integration of Debian's version. It
/// covers default and full settings, and firing, partly resolved and resolved groups.
@Tag("peers")
@Jvms(1)
class PayloadsBesideIT {
  /// Fields that are newer than Debian's Alertmanager.
  private static final String NEWER =
      "(?m)^ *\"(notification_reason|routeLabels)\" : ([^{]*?|\\{ })(,?)\\n";

  @TempDir private Path folder;

  private static String config(Providers providers) throws Exception {
    try (var in = PayloadsBesideIT.class.getResourceAsStream("/beside/payloads.yml")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("HTTP", providers.url());
    }
  }

  @Test
  void providerRequestsAreEqual() throws Exception {
    try (var providers = new Providers(folder);
        var pair =
            new Pair(folder, config(providers), List.of("--web.external-url=http://am.example"))) {
      pair.awaitReady();
      // Alertmanager skips group_wait for an older alert. These start now, so that both are
      // in the first notification.
      Instant starts = Instant.now().truncatedTo(ChronoUnit.MILLIS);
      compare(pair, providers, alert("a", starts, "") + "," + alert("b<&>", starts, ""));
      String ends = "\"endsAt\":\"" + starts.plusMillis(1) + "\",";
      compare(pair, providers, alert("a", starts, ends));
      compare(pair, providers, alert("b<&>", starts, ends));
    }
  }

  private static void compare(Pair pair, Providers providers, String alerts) {
    providers.captured().clear();
    pair.both()
        .forEach(side -> Http.post(side.uri("/api/v2/alerts"), "[" + alerts + "]").required());
    awaitSilence(providers);
    assertThat(captured(providers, true))
        .isNotEmpty()
        .containsExactlyElementsOf(
            captured(providers, false).stream()
                .map(PayloadsBesideIT::withDiscordConfirmation)
                .toList());
  }

  /// The one deliberate difference.
  private static String withDiscordConfirmation(String request) {
    return request.replaceFirst("\\APOST /discord/\\w+\n", "$0  wait=true\n");
  }

  /// @param ends the `endsAt` field, or empty
  private static String alert(String instance, Instant starts, String ends) {
    return """
    {"labels":{"alertname":"High CPU","instance":"%s","job":"node","severity":"critical"},
    "annotations":{"summary":"it's \\"hot\\" & <b>é</b>","on":"%s"},
    "startsAt":"%s",%s"generatorURL":"http://prom/graph?g0.expr=up&g0.tab=1"}\
    """
        .formatted(instance, instance, starts, ends);
  }

  /// Waits until both programs have sent requests and then stopped.
  private static void awaitSilence(Providers providers) {
    Waiting.until(
        "both have sent notifications",
        Duration.ofSeconds(60),
        () -> !captured(providers, true).isEmpty() && !captured(providers, false).isEmpty());
    for (int before = -1; before != providers.captured().size(); ) {
      before = providers.captured().size();
      Waiting.pause(Duration.ofSeconds(4));
    }
  }

  private static List<String> captured(Providers providers, boolean ours) {
    return providers.captured().stream()
        .filter(each -> each.agent().equals("Alertmanager/0.34.0") == ours)
        .map(each -> each.text().replaceAll(NEWER, ""))
        .sorted()
        .toList();
  }
}
