package tocsin.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebUrlTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      value = {
        "http://alert_bot:8080/x -> http://alert_bot:8080/x",
        "https://bücher.example/x -> https://xn--bcher-kva.example/x",
        "http://bot/a b|c?q={x|y}&m[]=1#a#b ->" + " http://bot/a%20b%7Cc?q=%7Bx%7Cy%7D&m[]=1#a%23b",
        "http://bot/größe -> http://bot/gr%C3%B6%C3%9Fe",
        "http://bot/a%2Fb?c=%20+ -> http://bot/a%2Fb?c=%20+",
        "http://bot/x?rate=5%&x=%2 -> http://bot/x?rate=5%25&x=%252",
        "/api/v1?x=| -> /api/v1?x=%7C",
      })
  void urlsThatGoAcceptsAreParsed(String text, String uri) {
    assertThat(WebUrl.parse(text)).hasToString(uri);
  }

  @ParameterizedTest
  @CsvSource({
    "http://alert_bot:8080/x, alert_bot, 8080",
    "http://alert_bot, alert_bot, -1",
    "http://me:pass_w@alert_bot:81?q=a@b:3, alert_bot, 81",
    "https://example.org:443/x, example.org, 443",
    "http://[::1]:9093/, [::1], 9093",
    "http://10.0.0.1:/, 10.0.0.1, -1",
  })
  void hostsAndPortsAreKnown(String text, String host, int port) {
    URI url = WebUrl.http(text);

    assertThat(WebUrl.host(url)).hasValue(host);
    assertThat(WebUrl.port(url)).isEqualTo(port);
  }

  @Test
  void userInformationEndsAtTheLastAtSign() {
    URI url = WebUrl.http("http://me:p@ss@alert_bot/x?to=p@ss@");

    assertThat(WebUrl.login(url)).hasValue("me:p@ss");
    assertThat(WebUrl.withoutLogin(url)).hasToString("http://alert_bot/x?to=p@ss@");
    assertThat(WebUrl.login(WebUrl.http("http://alert_bot/a@b"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://secret host/",
        "http://host:secret/",
        "http://host:70000/secret",
        "http://host/%zzsecret",
        "http://host/\nsecret",
        "http:///secret",
        "secret",
        "ftp://host/secret",
        "http://::1:80/secret",
      })
  void anInvalidUrlIsRejectedWithoutBeingQuoted(String text) {
    assertThatThrownBy(() -> WebUrl.http(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasNoCause()
        .message()
        .doesNotContain("secret")
        .isNotEmpty();
  }
}
