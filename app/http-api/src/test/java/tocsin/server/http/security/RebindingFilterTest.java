package tocsin.server.http.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.labels.Matcher;

/// The server has only the route `/whoami`, so elsewhere 404 means that a request has passed.
final class RebindingFilterTest {
  private static final String BROWSER =
      "User-Agent: Mozilla/5.0 (X11) Gecko/20100101 Firefox/140.0";
  private static final String FOREIGN = "Host: news.example.org:9093";

  @TempDir private static Path folder;
  @AutoClose private static SecuredServer open;

  @BeforeAll
  static void start() throws Exception {
    open =
        new SecuredServer(
            Files.writeString(folder.resolve("open.yml"), "{}"),
            InstantSource.system(),
            Matcher.equal("origin", "https://karma.example.org"));
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.1:9093,200",
    "[::1]:9093,200",
    "localhost,200",
    "tocsin-web.monitoring.svc,200",
    "tocsin.cluster.local.:9093,200",
    "tocsin.monitoring:9093,200",
    "tocsin-0.tocsin.kube-system,200",
    "tocsin.lan,200",
    "tocsin.dev,403",
    "tocsin.ck,403",
    "news.example,403",
    "tocsin.xn--p1ai,403",
    "MON1.example.org:9093,200",
    "tocsin.example:8443,200",
    "karma.example.org,200",
    "news.example.org,403",
    "news.example.org.,403",
    "localhost.example.org,403",
    "10.0.0.1.example.org,403",
    "tocsin.example.example.org,403",
    "mon1.example.com,403"
  })
  void aBrowserIsServedOnlyUnderOwnNames(String host, int status) throws Exception {
    assertThat(open.raw("GET /whoami", "Host: " + host, BROWSER)).startsWith("HTTP/1.1 " + status);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET /whoami | User-Agent: Prometheus/3.5.0 | 200
          GET /whoami | User-Agent: Grafana/12.0 + Accept-Language: en + Sec-Fetch-Site: same-origin | 200
          GET /whoami | User-Agent: Grafana/12.0 + Accept-Language: en | 200
          GET /whoami | User-Agent: node + Accept-Language: * + Sec-Fetch-Mode: cors + Connection: keep-alive | 200
          GET /whoami | User-Agent: Mozilla/5.0 (Windows NT) WindowsPowerShell/5.1 + Connection: keep-alive | 200
          GET /whoami | User-Agent: Grafana/12.0 + Accept-Language: * + Connection: keep-alive | 403
          POST /whoami | User-Agent: curl + Origin: http://news.example.org:9093 | 403
          GET /-/ready | User-Agent: Mozilla/5.0 (like Gecko) | 404
          POST /api/v2/alerts | Content-Type: application/json + Origin: https://a.example.org | 404
          POST /api/v2/alerts | Content-Type: application/json + User-Agent: Mozilla/5.0 (like Gecko) | 404
          POST /api/v2/alerts | Content-Type: application/json + User-Agent: Mozilla/5.0 (like Gecko) + Origin: http://news.example.org:9093 + Authorization: a | 403
          POST /api/v2/silences | Content-Type: application/json + User-Agent: Mozilla/5.0 (like Gecko) + Origin: https://karma.example.org | 404
          """)
  void programsMayUseAnyName(String request, String headers, int status) throws Exception {
    assertThat(open.raw(request, (FOREIGN + " + " + headers).split(" \\+ ", -1)))
        .startsWith("HTTP/1.1 " + status);
  }

  @Test
  void aForwardedNameMustBeOwnTooAndDoesNotReplaceTheHost() throws Exception {
    assertThat(open.raw("GET /whoami", FOREIGN, BROWSER, "X-Forwarded-Host: localhost"))
        .contains("403", "news.example.org:9093", "proxy pass the browser's Host");
    assertThat(open.raw("GET /whoami", FOREIGN, BROWSER)).contains("403", "--web.external-url");
    assertThat(
            open.raw(
                "GET /whoami",
                "Host: localhost",
                BROWSER,
                "X-Forwarded-Host: localhost, news.example.org"))
        .startsWith("HTTP/1.1 403");
  }

  @Test
  void withALoginAnyNameIsServed() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("login.yml"), "bearer_tokens: {a: {token: 0123456789abcdef}}");
    try (var server = new SecuredServer(file, InstantSource.system())) {
      assertThat(
              server.raw("GET /whoami", FOREIGN, BROWSER, "Authorization: Bearer 0123456789abcdef"))
          .startsWith("HTTP/1.1 200");
    }
  }
}
