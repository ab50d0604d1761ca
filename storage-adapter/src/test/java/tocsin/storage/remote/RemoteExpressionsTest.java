package tocsin.storage.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryLimitException;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.promql.histogram.BucketView;
import tocsin.promql.parse.ParserOptions;
import tocsin.promql.value.FloatHistogram;
import tocsin.rules.EvaluationException;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.remote.QuerySettings.PartialAnswers;
import tocsin.storage.remote.Transport.Answer;

class RemoteExpressionsTest {
  private final ArrayDeque<Answer> answers = new ArrayDeque<>();
  private final List<String> asked = new ArrayList<>();

  private Answer post(URI target, Map<String, String> headers, byte[] body, Duration timeout)
      throws IOException {
    asked.add(target.getHost() + target.getPath() + " " + new String(body, StandardCharsets.UTF_8));
    Answer next = answers.remove();
    if (next.status() == 0) {
      throw new IOException("connection refused");
    }
    return next;
  }

  private void answers(int status, String body) {
    answers.add(new Answer(status, "application/json", "", body.getBytes(StandardCharsets.UTF_8)));
  }

  private List<Sample> evaluate(PartialAnswers partial) throws EvaluationException {
    var servers = List.of(URI.create("http://a:9090/"), URI.create("http://b:9090/prefix"));
    var settings = new QuerySettings(servers, Duration.ofSeconds(7), partial);
    var expressions =
        new RemoteExpressions(
            settings,
            this::post,
            ParserOptions.SERVER,
            MemoryBudget.unlimited().pool(MemoryUse.RULE_EVALUATION));
    return expressions.compile("up   == 0").evaluate(1_700_000_000_123L);
  }

  @Test
  void aVectorComesBackWithItsLabels() throws Exception {
    answers(
        200,
        """
        {"status":"success","data":{"resultType":"vector","result":[
        {"metric":{"__name__":"up","job":"a"},"value":[1700000000.123,"0"]},
        {"metric":{},"value":[1700000000.123,"+Inf"]}]}}\
        """);

    assertThat(evaluate(PartialAnswers.FAIL))
        .containsExactly(
            new Sample(Labels.of("__name__", "up", "job", "a"), 1_700_000_000_123L, 0),
            new Sample(Labels.EMPTY, 1_700_000_000_123L, Double.POSITIVE_INFINITY));
    assertThat(asked)
        .containsExactly(
            "a/api/v1/query" + " query=up+%3D%3D+0&time=1700000000.123&timeout=7000ms&nocache=1");
  }

  @Test
  void queriesFailOverAndNeverReturnEmptyOnFailure() throws Exception {
    answers(0, "");
    answers(200, "{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":[]}}");
    assertThat(evaluate(PartialAnswers.FAIL)).isEmpty();
    assertThat(asked.get(1)).startsWith("b/prefix/api/v1/query ");

    answers(503, "starting");
    answers(200, "<html>not prometheus</html>");
    assertThatThrownBy(() -> evaluate(PartialAnswers.FAIL))
        .isInstanceOf(EvaluationException.class)
        .hasMessageContaining("a:9090: status 503")
        .hasMessageContaining("b:9090: status 200 with invalid JSON");
  }

  @Test
  void aQueryErrorIsNotRetried() {
    answers(400, "{\"status\":\"error\",\"errorType\":\"bad_data\",\"error\":\"no\"}");
    assertThatThrownBy(() -> evaluate(PartialAnswers.FAIL))
        .hasMessage("a:9090: status 400: bad_data: no");
    assertThat(asked).hasSize(1);
  }

  @Test
  void aPartialAnswerFailsUnlessItIsAccepted() throws Exception {
    String partial =
        "{\"status\":\"success\",\"warnings\":[\"store 3 is away\"],"
            + "\"data\":{\"resultType\":\"vector\",\"result\":[]}}";
    answers(200, partial);
    assertThatThrownBy(() -> evaluate(PartialAnswers.FAIL))
        .hasMessage("a:9090: possibly partial response: store 3 is away");
    answers(200, partial);
    assertThat(evaluate(PartialAnswers.ACCEPT)).isEmpty();
    answers(200, partial.replace("store 3", "PromQL info: x"));
    assertThat(evaluate(PartialAnswers.FAIL)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "http://a, , http://a/api",
    "http://a/p//#f, q=1, http://a/p/api?q=1",
    "http://a?t=1, , http://a/api?t=1",
    "http://a/p%2Fq/?l=a%26b/, q=1, http://a/p%2Fq/api?l=a%26b/&q=1"
  })
  void thePathGoesBeforeTheParametersOfTheBaseUrl(URI base, String query, URI expected) {
    assertThat(StorageUrls.resolve(base, "api", query)).isEqualTo(expected);
  }

  private FloatHistogram histogram(String buckets) throws EvaluationException {
    String body =
        "{'status':'success','data':{'resultType':'vector','result':[{'metric':{},'histogram':[1,{'count':'9','sum':'2.5','buckets':[%s]}]}]}}"
            .formatted(buckets)
            .replace('\'', '"');
    answers(200, body);
    answers(200, body);
    return evaluate(PartialAnswers.FAIL).getFirst().histogram();
  }

  @ParameterizedTest
  @ValueSource(ints = {-4, -1, 0, 3, 8})
  void anExponentialHistogramKeepsItsSchemaAndBuckets(int schema) throws Exception {
    var original =
        new FloatHistogram(
            FloatHistogram.CounterResetHint.UNKNOWN,
            schema,
            1e-30,
            1,
            9,
            2.5,
            new FloatHistogram.Spans(new int[] {-2, 5}, new int[] {2, 1}),
            new double[] {1, 2, 3},
            new FloatHistogram.Spans(new int[] {3}, new int[] {1}),
            new double[] {2},
            new double[0]);
    String buckets =
        BucketView.of(original).stream()
            .map(bucket ->
                "[%d,'%s','%s','%s']"
                    .formatted(
                        bucket.lower() > 0 ? 0 : bucket.upper() < 0 ? 1 : 3,
                        bucket.lower(),
                        bucket.upper(),
                        bucket.count()))
            .collect(Collectors.joining(","));
    assertThat(histogram(buckets)).usingRecursiveComparison().isEqualTo(original);
  }

  @Test
  void otherBoundsBecomeCustomBuckets() throws Exception {
    FloatHistogram histogram =
        histogram("[3,'-Inf','0.1','2'],[0,'0.5','1','3'],[0,'1','+Inf','4']");
    assertThat(histogram.customValues()).containsExactly(0.1, 0.5, 1);
    assertThat(BucketView.of(histogram))
        .extracting(bucket -> bucket.upper() + "=" + bucket.count())
        .containsExactly("0.1=2.0", "1.0=3.0", "Infinity=4.0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[0,'2','1','1']",
        "[0,'1']",
        "[0,'NaN','1','1']",
        "[0,'2','4','1'],[0,'1','2','1']"
      })
  void aMalformedHistogramFailsTheRule(String buckets) {
    assertThatThrownBy(() -> histogram(buckets))
        .isInstanceOf(EvaluationException.class)
        .hasMessageContaining("invalid sample");
  }

  @Test
  void aResultThatDoesNotFitIntoMemoryFailsTheRule() {
    MemoryPool pool = new MemoryBudget(100_000, Map.of()).pool(MemoryUse.RULE_EVALUATION);
    var settings =
        new QuerySettings(
            List.of(URI.create("http://a/")), Duration.ofSeconds(7), PartialAnswers.FAIL);
    var expression =
        new RemoteExpressions(settings, this::post, ParserOptions.SERVER, pool).compile("up");
    answers(200, " ".repeat(10_000));
    assertThatThrownBy(() -> expression.evaluate(0)).hasCauseInstanceOf(MemoryLimitException.class);
    assertThat(pool.used()).isZero();
  }

  private static final String EMPTY =
      "{'status':'success','warnings':[%s],'data':{'resultType':'vector','result':[]}}";

  private void answersJson(int status, String body) {
    answers(status, body.replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          503|{'errorType':'timeout','error':'too slow'}|status 503: timeout: too slow
          429|{'error':{'code':429,'message':'over quota'}}|status 429: over quota
          403|{'message':'token expired'}|status 403: token expired
          401|no org id|status 401: no org id
          502|``|status 502
          """)
  void anErrorNamesEachServerWithItsStatusAndReason(int status, String body, String expected) {
    answersJson(status, body);
    answers(0, "");
    assertThatThrownBy(() -> evaluate(PartialAnswers.FAIL))
        .hasMessage(
            "query failed on all servers: a:9090: " + expected + "; b:9090: connection refused");
  }

  @Test
  void aLongReasonKeepsItsEndAndFitsOneLine() {
    answersJson(422, "{'errorType':'422','error':'" + "query\\n".repeat(999) + "too many series'}");
    assertThatThrownBy(() -> evaluate(PartialAnswers.FAIL))
        .message()
        .hasSizeLessThan(600)
        .hasLineCount(1)
        .endsWith("too many series");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'error':{'code':400,'message':'Cannot bind query parameter.'}}",
        "{'status':'error','errorType':'bad_data','error':'unknown parameter nocache'}",
        "Bad Request"
      })
  void aServerThatRejectsNocacheIsQueriedWithoutIt(String refusal) throws Exception {
    var settings =
        new QuerySettings(
            List.of(URI.create("http://a")), Duration.ofSeconds(7), PartialAnswers.FAIL);
    var expressions =
        new RemoteExpressions(
            settings,
            this::post,
            ParserOptions.SERVER,
            MemoryBudget.unlimited().pool(MemoryUse.RULE_EVALUATION));
    answersJson(400, refusal);
    answersJson(200, EMPTY.formatted(""));
    answersJson(200, EMPTY.formatted(""));

    assertThat(expressions.compile("up").evaluate(0)).isEmpty();
    assertThat(expressions.compile("down").evaluate(0)).isEmpty();

    assertThat(asked).map(form -> form.contains("nocache")).containsExactly(true, false, false);
  }

  @Test
  void thanosMayPassOnAnnotationsButNotOtherWarnings() throws Exception {
    String prefixes = "remote query warning (eu:10901): remote query warning ([::1]:10901): ";
    answersJson(200, EMPTY.formatted("'" + prefixes + "PromQL info: not a counter'"));
    assertThat(evaluate(PartialAnswers.FAIL)).isEmpty();

    answersJson(200, EMPTY.formatted("'" + prefixes + "store (x): PromQL engine is down'"));
    assertThatThrownBy(() -> evaluate(PartialAnswers.FAIL))
        .hasMessageContaining("possibly partial response");
  }
}
