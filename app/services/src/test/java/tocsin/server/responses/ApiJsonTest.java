package tocsin.server.responses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tocsin.server.replay.Night;
import tocsin.server.replay.ReplayReport;

class ApiJsonTest {
  private static final Instant AT = Instant.parse("2026-01-06T03:00:00.120Z");
  private static final EventResponse EVENT =
      new EventResponse(
          AT, "fired", "", "", "", "m", "", "", "", List.of(), List.of(), List.of(), Map.of(), "",
          "", "");

  @Test
  void onlyOptionalFieldsAreOmittedWhenEmpty() throws Exception {
    assertThat(
            ApiJson.MAPPER.writeValueAsString(
                new HeartbeatResponse("", "up", Optional.empty(), AT)))
        .isEqualTo("{\"name\":\"\",\"state\":\"up\",\"dueAt\":\"" + AT + "\"}");
    assertThat(ApiJson.MAPPER.writeValueAsString(EVENT))
        .isEqualTo(
            """
            {"at":"2026-01-06T03:00:00.120Z","type":"fired","host":"","member":"m","alerts":[]}\
            """);
  }

  @Test
  void unknownFieldsAreIgnoredAndMissingOnesAreEmpty() throws Exception {
    String later = "{\"later\": {\"a\": [1]}}";

    assertThat(ApiJson.MAPPER.readValue(later, ProblemResponse.class))
        .isEqualTo(
            new ProblemResponse(
                Optional.empty(), "", Map.of(), Instant.EPOCH, Optional.empty(), "", "", "", ""));
    assertThat(ApiJson.MAPPER.readValue(later, EventPageResponse.class).events()).isEmpty();
    assertThat(ApiJson.MAPPER.readValue(later, ExplainResponse.class).context().rules()).isEmpty();
  }

  @Test
  void eventsAreWrittenAsTheyComeAndAFailureLeavesTheDocumentOpen() {
    var out = new StringWriter();
    Iterable<EventResponse> events =
        Iterables.transform(
            List.of(true, false),
            readable -> {
              if (!readable) {
                throw new IllegalStateException("unreadable");
              }
              return EVENT;
            });

    assertThatThrownBy(() ->
            ApiJson.MAPPER.writeValue(out, new EventPageResponse(true, List.of(), "", events)))
        .hasCauseInstanceOf(IllegalStateException.class);
    assertThat(out.toString()).contains("fired").doesNotEndWith("}]}");
  }

  @Test
  void aReplayCountsByDay() {
    var run =
        new ReplayReport.Run(
            new TreeMap<>(Map.of("Down", new TreeMap<>(Map.of(LocalDate.of(2026, 1, 6), 1)))),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            List.of(),
            0,
            List.of(),
            0,
            List.of(),
            Map.of(),
            1,
            Duration.ZERO,
            "",
            List.of());
    var report =
        new ReplayReport(
            AT, AT.plusSeconds(60), Night.parse("22:00-06:00", "UTC"), run, Optional.empty());

    assertThat(ApiJson.MAPPER.valueToTree(ReplayReportResponse.of(report)).toPrettyString())
        .contains("\"2026-01-06\" : 1")
        .doesNotContain("before");
  }

  record Period(Instant since, Optional<Instant> until) {}

  @Test
  void anOptionalTimeThatIsMissingStaysEmpty() throws Exception {
    assertThat(ApiJson.MAPPER.readValue("{}", Period.class))
        .isEqualTo(new Period(Instant.EPOCH, Optional.empty()));
  }
}
