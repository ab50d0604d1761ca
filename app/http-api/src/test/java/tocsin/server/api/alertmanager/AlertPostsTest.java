package tocsin.server.api.alertmanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool;
import tocsin.labels.LabelNames;
import tocsin.labels.Labels;
import tocsin.server.member.services.AlertService;

final class AlertPostsTest {
  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05.678Z");
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final List<String> TEXTS =
      List.of(
          "a",
          "alertname",
          "",
          "Grüße",
          "日本語 \uD83D\uDD14",
          "\\u0026x\\u003c\\n\\t\\\"\\\\\\/\\b\\f\\r",
          "\\ud83d\\udd14",
          "\\ud83d",
          "\\x",
          "b c",
          "http://prom/graph?g0.expr=up\\u0026g0.tab=1");
  private static final List<String> TIMES =
      List.of(
          "2026-01-02T03:00:00Z",
          "2026-01-02T03:00:00.123+01:00",
          "2026-01-02T04:00:00.123456789Z",
          "0001-01-01T00:00:00Z",
          "",
          "yesterday");

  private final AlertPool pool = new AlertPool();

  private AlertPosts.Posted read(byte[] body, AlertBounds bounds) throws IOException {
    return AlertPosts.read(
        new ByteArrayInputStream(body),
        () -> NOW,
        new AlertService.Admission(labels -> labels, _ -> TIMEOUT),
        LabelNames::isUtf8,
        bounds,
        pool,
        (_, _, _) -> {});
  }

  private List<Alert> read(String body) throws IOException {
    return read(body.getBytes(StandardCharsets.UTF_8), AlertBounds.NONE).alerts();
  }

  /// Each body is read twice, because the second read finds its alerts in the pool.
  @Test
  void decodesTheSameAlertsAsATreeModel() throws IOException {
    var mapper = new ObjectMapper();
    var random = new Random(1);
    int accepted = 0;
    for (int i = 0; i < 5_000; i++) {
      String body = body(random);
      List<Alert> alerts;
      try {
        alerts = read(body);
      } catch (ApiException e) {
        assertThat(e.getResponse().getStatus()).as(body).isIn(400, 422);
        continue;
      }
      var expected = new ArrayList<Alert>();
      mapper.readTree(body).forEach(node -> expected(node).ifPresent(expected::add));
      assertThat(alerts).as(body).isEqualTo(expected).isEqualTo(read(body));
      accepted += alerts.size();
    }
    assertThat(accepted).isGreaterThan(500);
  }

  private static Optional<Alert> expected(JsonNode node) {
    Labels labels = Labels.of(pairs(node.path("labels")));
    Labels annotations = Labels.annotations(pairs(node.path("annotations")));
    Optional<OffsetDateTime> end = time(node.path("endsAt"));
    OffsetDateTime now = NOW.atOffset(ZoneOffset.UTC);
    OffsetDateTime startsAt = time(node.path("startsAt")).orElse(end.orElse(now));
    OffsetDateTime endsAt = end.orElse(now.plus(TIMEOUT));
    boolean validNames =
        Stream.of(labels, annotations)
            .flatMap(set -> set.toMap().keySet().stream())
            .allMatch(LabelNames::isUtf8);
    if (!validNames || labels.isEmpty() || endsAt.isBefore(startsAt)) {
      return Optional.empty();
    }
    return Optional.of(
        new Alert(
                labels,
                annotations,
                startsAt.toInstant(),
                endsAt.toInstant(),
                NOW,
                node.path("generatorURL").asText(),
                end.isEmpty())
            .withOffsets(startsAt.getOffset(), endsAt.getOffset()));
  }

  private static Optional<OffsetDateTime> time(JsonNode node) {
    return Optional.ofNullable(node.textValue()).flatMap(Timestamps::parse);
  }

  private static String[] pairs(JsonNode node) {
    return node.propertyStream()
        .flatMap(pair ->
            Stream.of(pair.getKey(), pair.getValue().asText("").replaceAll("\\p{Cs}", "\ufffd")))
        .toArray(String[]::new);
  }

  @Test
  void untidyInputThatAlertmanagerAcceptsIsKept() throws IOException {
    String body =
        "[{'labels':{'a':'café'},'annotations':{'b':''},'generatorURL':'http://g/?q=a b'}] ;"
            .replace('\'', '"');
    Alert alert =
        read(body.getBytes(StandardCharsets.ISO_8859_1), AlertBounds.NONE).alerts().getFirst();
    assertThat(alert.labels().get("a")).isEqualTo("caf\ufffd");
    assertThat(alert.annotations().toMap()).containsEntry("b", "");
    assertThat(alert.generatorUrl()).isEqualTo("http://g/?q=a b");
  }

  @Test
  void charactersSplitBetweenReadsSurvive() throws IOException {
    String value = "é日🔔".repeat(9_000);
    assertThat(read("[{\"labels\":{\"a\":\"" + value + "\"}}]").getFirst().labels().get("a"))
        .isEqualTo(value);
  }

  @Test
  void aCommentIsReportedWithItsLine() {
    assertThatThrownBy(() -> read("[\n// note\n]"))
        .isInstanceOfSatisfying(
            ApiException.class,
            e -> assertThat(e.getResponse().getEntity()).asString().contains("comments (line 2)"));
  }

  private static String body(Random random) {
    var alerts = new ArrayList<String>();
    int count = random.nextInt(4);
    for (int i = 0; i < count; i++) {
      alerts.add(alert(random));
    }
    String body = blank(random) + "[" + String.join(",", alerts) + "]" + blank(random);
    if (random.nextInt(20) == 0) {
      body = body.substring(0, random.nextInt(body.length()));
    }
    return body;
  }

  private static String alert(Random random) {
    var fields = new ArrayList<String>();
    fields.add("\"labels\":" + pairs(random));
    if (random.nextBoolean()) {
      fields.add("\"annotations\" : " + pairs(random));
    }
    if (random.nextBoolean()) {
      fields.add("\"startsAt\":\"" + pick(random, TIMES) + "\"");
    }
    if (random.nextBoolean()) {
      fields.add("\"endsAt\":\"" + pick(random, TIMES) + "\"");
    }
    if (random.nextBoolean()) {
      fields.add("\"generatorURL\":\"" + pick(random, TEXTS) + "\"");
    }
    if (random.nextInt(20) == 0) {
      fields.add("\"status\":{\"state\":1}");
    }
    Collections.shuffle(fields, random);
    return "{" + String.join("," + blank(random), fields) + "}";
  }

  private static String pairs(Random random) {
    var pairs = new ArrayList<String>();
    int count = random.nextInt(4);
    for (int i = 0; i < count; i++) {
      String value = random.nextInt(30) == 0 ? "null" : "\"" + pick(random, TEXTS) + "\"";
      pairs.add("\"" + pick(random, TEXTS) + "\":" + value);
    }
    return "{" + blank(random) + String.join(",", pairs) + "}";
  }

  private static <T> T pick(Random random, List<T> of) {
    // Favours the first elements, so that alerts repeat in whole or in part.
    return of.get(random.nextInt(1 + random.nextInt(of.size())));
  }

  private static String blank(Random random) {
    return List.of("", "", " ", "\n\t").get(random.nextInt(4));
  }

  @Test
  void replacesLoneSurrogates() throws IOException {
    String body = "[{\"labels\":{\"a\":\"x\\ud83dy\\ud83d\\udd14\"}}]";
    assertThat(read(body).getFirst().labels()).isEqualTo(Labels.of("a", "x\ufffdy\uD83D\uDD14"));
  }

  @Test
  void aRefreshSharesTheStoredDescription() throws IOException {
    String body =
        """
        [{"annotations":{"summary":"gr\\u00fcn \\u0026 hot"},
         "endsAt":"2026-01-02T04:00:00Z","labels":{"alertname":"A","job":"n"},
         "generatorURL":"http://prom/\\u0026x"}]
        """;
    Alert first = read(body).getFirst();
    Alert second = read(body).getFirst();
    assertThat(first.annotations().get("summary")).isEqualTo("grün & hot");
    assertThat(second.labels()).isSameAs(first.labels());
    assertThat(second.annotations()).isSameAs(first.annotations());
    assertThat(second.generatorUrl()).isSameAs(first.generatorUrl());
  }

  @Test
  void aDuplicateNameCountsOnce() throws IOException {
    read("[{\"labels\":{\"a\":\"x\",\"b\":\"y\"}}]");
    List<Alert> twice = read("[{\"labels\":{\"a\":\"x\",\"a\":\"x\"}}]");
    assertThat(twice.getFirst().labels().size()).isEqualTo(1);
  }

  @Test
  void aRejectedAlertIsNotPooled() throws IOException {
    byte[] body = "[{\"labels\":{\"a\":\"long\"}}]".getBytes(StandardCharsets.UTF_8);
    assertThat(read(body, new AlertBounds(0, 0, 3, 0)).rejections().count()).isOne();
    assertThat(pool.last(Labels.of("a", "long").fingerprintBits())).isNull();
  }
}
