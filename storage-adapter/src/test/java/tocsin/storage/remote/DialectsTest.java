package tocsin.storage.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.net.URLDecoder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expression;
import tocsin.rules.Expressions;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.LogExpression;
import tocsin.storage.remote.QuerySettings.PartialAnswers;

/// Queries in the languages that are passed on, and the keys that vmalert's groups add to them.
class DialectsTest {
  private static final long AT = Instant.parse("2026-01-01T00:10:00Z").toEpochMilli();
  private static final Scope SHOP = Scope.of("namespace", "sh\"op");

  private final List<String> requests = new ArrayList<>();
  private Map<String, String> headers;
  private int status = 200;
  private String body = vector("");

  private static String vector(String result) {
    return "{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":["
        + result
        + "]}}";
  }

  private RemoteExpressions storage(QueryLanguage language) {
    var settings =
        new QuerySettings(
            List.of(URI.create("http://a"), URI.create("http://b")),
            Duration.ofSeconds(7),
            PartialAnswers.FAIL);
    Transport transport =
        (target, sent, form, _) -> {
          requests.add(target.getPath() + " " + URLDecoder.decode(new String(form, UTF_8), UTF_8));
          headers = sent;
          return new Transport.Answer(status, "", "", body.getBytes(UTF_8));
        };
    return new RemoteExpressions(
            settings,
            transport,
            ParserOptions.SERVER,
            MemoryBudget.unlimited().pool(MemoryUse.RULE_EVALUATION))
        .in(language);
  }

  private static RuleGroupSpec group(Optional<Scope> team, RuleGroupSpec.Extensions keys) {
    return new RuleGroupSpec(
        "f", "g", Optional.of(Duration.ofMinutes(2)), Optional.empty(), 0, List.of(), team, keys);
  }

  private static Expressions ofShop(Expressions storage) {
    return storage.expressionsOf(group(Optional.of(SHOP), RuleGroupSpec.Extensions.NONE));
  }

  private List<Sample> evaluate(QueryLanguage language, String query) throws EvaluationException {
    return storage(language)
        .expressionsOf(group(Optional.empty(), RuleGroupSpec.Extensions.NONE))
        .compile(query)
        .evaluate(AT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "error | count()",
        "\"a\\\" _time:5m\" | count()",
        "# _time:5m\nerror",
        "start_time:5 | count()",
        "_time:day_range[08:00, 18:00) error | count()",
        "_time:week_range(Mon, Fri] error",
        "* | unpack_json | filter _time:5m",
        "* | stats count() if (_time:5m)",
        "error OR _time:5m",
        "!_time:5m",
        "id:in(_time:5m | fields id)",
        "(",
        "`\\` | `_time:`"
      })
  void logsQlWithoutATimeFilterReadsOneInterval(String query) throws Exception {
    evaluate(QueryLanguage.LOGSQL, query);
    assertThat(requests)
        .containsExactly(
            "/select/logsql/stats_query query="
                + query
                + "&time=2026-01-01T00:10:00Z&start=2026-01-01T00:08:00Z&end=2026-01-01T00:10:00Z");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "_time:5m | count()",
        "* | filter _time:5m",
        "error | app:shop | _time:5m | count()",
        "_time:day_range[08:00, 18:00) _time:5m",
        "{a=\"1\" or a=\"2\"} \"_time\" : 5m (b or c)",
        "(_time:5m a) or (_time:1h b)",
        "~\"a|b\" (_time:5m)",
        "# it's late\n_time:1h",
        "id:in(* | fields id) _time:5m"
      })
  void aTimeFilterIsNotCutDown(String query) throws Exception {
    evaluate(QueryLanguage.LOGSQL, query);
    assertThat(requests).singleElement().asString().endsWith("&time=2026-01-01T00:10:00Z");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PROMQL", "METRICSQL", "LOGSQL"})
  void anEmptyResultCostsNoSecondQuery(QueryLanguage language) throws Exception {
    String query = language == QueryLanguage.PROMQL ? "up" : "up default 0";
    assertThat(storage(language).compile(query).hasData(AT)).isTrue();
    assertThat(requests).isEmpty();
  }

  private static List<String> lines(Expressions storage) throws EvaluationException {
    Instant to = Instant.ofEpochMilli(AT);
    return ((LogExpression) storage.compile("rule"))
        .lines("error", to.minusSeconds(300), to, 2, Duration.ofSeconds(2));
  }

  @Test
  void aTeamQuotesItsNewestLinesFromVictoriaLogs() throws Exception {
    body =
        """
        {"_time":"2026-01-01T00:09:00.5Z","_msg":"third"}
        {"_time":"2026-01-01T00:08:00Z","_msg":"first"}
        {"_time":"2026-01-01T00:09:00Z","_msg":"second"}
        """;
    assertThat(lines(ofShop(storage(QueryLanguage.LOGSQL)))).containsExactly("second", "third");
    assertThat(requests)
        .containsExactly(
            "/select/logsql/query"
                + " query=error&start=2026-01-01T00:05:00Z&end=2026-01-01T00:10:00Z&limit=2&extra_filters={\"namespace\":\"sh\\\"op\"}");
  }

  @Test
  void theLinesOfLokisStreamsAreMerged() throws Exception {
    body =
        """
        {"status":"success","data":{"resultType":"streams","result":[
        {"values":[["1767226140000000002","second"]]},{"values":[["1767226140000000001","first"]]}]}}
        """;
    assertThat(lines(storage(QueryLanguage.LOGQL))).containsExactly("first", "second");
    assertThat(requests)
        .containsExactly(
            "/loki/api/v1/query_range"
                + " query=error&start=2026-01-01T00:05:00Z&end=2026-01-01T00:10:00Z&limit=2&direction=backward");
    assertThatThrownBy(() -> lines(ofShop(storage(QueryLanguage.LOGQL))))
        .hasMessageContaining("multi_tenant");
  }

  @ParameterizedTest
  @ValueSource(strings = {"LOGSQL", "LOGQL"})
  void aLoginPageIsNoLine(QueryLanguage language) {
    body = "<html>";
    assertThatThrownBy(() -> lines(storage(language))).isInstanceOf(EvaluationException.class);
  }

  @Test
  void logsQlResultsHaveTheLabelsOfVmalert() throws Exception {
    body =
        vector(
            """
            {"metric":{"__name__":"count(*)","k8s.pod":"p","missing":""},"value":[1,"3"]},
            {"metric":{"__name__":"max"},"value":[1,""]}\
            """);
    assertThat(evaluate(QueryLanguage.LOGSQL, "*"))
        .containsExactly(new Sample(Labels.of("k8s_pod", "p", "stats_result", "count(*)"), AT, 3));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LOGSQL | 200 | {"status":"success","data":{"resultType":"vector","result":[{"metric":{},"value":[1,"oops"]}]}} | no number: oops
          LOGSQL | 200 | {"status":"success","data":{"resultType":"vector","result":[{"metric":{"_time":"x"},"value":[1,"1"]}]}} | label _time
          LOGSQL | 422 | {"status":"error","error":"missing stats pipe"} | a: status 422
          LOGQL | 400 | parse error at line 1 | a: status 400: parse error
          LOGQL | 200 | {"status":"success","data":{"resultType":"streams","result":[]}} | selects lines
          LOGQL | 200 | {"status":"success","warnings":["limit reached; returning partial results"]} | partial response
          """)
  void anUnusableResponseFailsTheRuleAtOnce(
      QueryLanguage language, int code, String response, String error) {
    status = code;
    body = response;
    assertThatThrownBy(() -> evaluate(language, "x")).hasMessageContaining(error);
    assertThat(requests).hasSize(1);
  }

  @Test
  void theProbeOfLokiReadsLogsAndMayBeRefused() throws Exception {
    Expression probe = storage(QueryLanguage.LOGQL).probe();
    status = 400;
    body = "stream selector is missing required matchers";
    assertThat(probe.evaluate(AT)).isEmpty();
    assertThat(requests)
        .singleElement()
        .asString()
        .startsWith("/loki/api/v1/query query=count_over_time({");

    status = 500;
    body = "empty ring";
    assertThatThrownBy(() -> probe.evaluate(AT)).hasMessageContaining("empty ring");
  }

  @Test
  void aTeamIsConfinedByTheServerOrNotEvaluated() throws Exception {
    ofShop(storage(QueryLanguage.LOGSQL)).compile("*").evaluate(AT);
    assertThat(requests.getLast()).endsWith("&extra_filters={\"namespace\":\"sh\\\"op\"}");

    storage(QueryLanguage.LOGQL)
        .withTenants()
        .expressionsOf(
            group(Optional.of(Scope.of("tenant", "shop")), RuleGroupSpec.Extensions.NONE))
        .compile("x")
        .evaluate(AT);
    assertThat(headers).containsEntry("X-Scope-OrgID", "shop");

    assertThatThrownBy(() -> ofShop(storage(QueryLanguage.LOGQL)).compile("x").evaluate(AT))
        .hasMessageContaining("multi_tenant");
    assertThatThrownBy(() -> ofShop(storage(QueryLanguage.METRICSQL)).compile("a default 0"))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(requests).hasSize(2);
  }

  @Test
  void metricsQlIsPassedOnWithTheKeysOfItsGroup() throws Exception {
    var keys =
        new RuleGroupSpec.Extensions(
            false,
            Optional.empty(),
            Map.of("extra_label", List.of("a=1", "b=2")),
            Map.of("X-Key", "k"));
    RemoteExpressions storage = storage(QueryLanguage.METRICSQL);
    Expressions own = storage.expressionsOf(group(Optional.empty(), keys));

    own.compile("rate(a) default 0").evaluate(AT);

    assertThat(requests)
        .singleElement()
        .asString()
        .startsWith("/api/v1/query query=rate(a) default 0&")
        .endsWith("&extra_label=a=1&extra_label=b=2");
    assertThat(headers).containsEntry("X-Key", "k");
    assertThat(own)
        .isEqualTo(storage.expressionsOf(group(Optional.empty(), keys)))
        .isNotEqualTo(storage);
  }

  @Test
  void namesWithDotsAreQuotedForPrometheusAndNotForVictoriaMetrics() throws Exception {
    evaluate(QueryLanguage.METRICSQL, "sum(a.b) by (c.d)");
    evaluate(QueryLanguage.PROMQL, "sum(a.b) by (c.d)");
    assertThat(requests.getFirst()).contains("query=sum(a.b) by (c.d)&");
    assertThat(requests.getLast()).contains("query=sum by (\"c.d\") ({__name__=\"a.b\"})&");
  }
}
