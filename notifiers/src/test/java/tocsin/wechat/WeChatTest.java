package tocsin.wechat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.integration.Json;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.Refused;
import tocsin.notify.SendResult.Retryable;

final class WeChatTest {
  private static Notifier notifier(String url) {
    return Fixtures.read(
        new WeChatKind(),
        Map.of(),
        "{api_url: '" + url + "', api_secret: secret-token, corp_id: corp, to_user: u}");
  }

  private static Sink.Reply success() {
    return Sink.json(200, "{\"errcode\":0,\"access_token\":\"t\"}");
  }

  @Test
  void aTokenIsFetchedAndCached() throws InterruptedException {
    try (var sink = new Sink(success())) {
      Notifier notifier = notifier(sink.url());
      notifier.send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      notifier.send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(sink.requests())
          .extracting(each -> each.method() + " " + each.target())
          .containsExactly(
              "GET /gettoken?corpid=corp&corpsecret=secret-token",
              "POST /message/send?access_token=t",
              "POST /message/send?access_token=t");
      assertThat(sink.requests().getLast().json())
          .isEqualTo(
              Json.object(
                  """
                  {"text":{"content":"<wechat.default.message>"},"touser":"u",
                   "toparty":"<wechat.default.to_party>",
                   "totag":"<wechat.default.to_tag>",
                   "agentid":"<wechat.default.agent_id>","safe":"0",
                   "msgtype":"text","markdown":{"content":""}}
                  """));
    }
  }

  @Test
  void anExpiredTokenIsReplaced() throws InterruptedException {
    try (var sink =
        new Sink(success(), Sink.json(200, "{\"errcode\":42001}"), success(), success())) {
      Notifier notifier = notifier(sink.url());
      assertThat(notifier.send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
          .isInstanceOf(Retryable.class);
      assertThat(notifier.send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
          .isInstanceOf(Delivered.class);
      assertThat(sink.requests()).hasSize(4);
    }
  }

  @Test
  void aWrongSecretIsFinal() throws InterruptedException {
    try (var sink = new Sink(Sink.json(200, "{\"errcode\":40001}"))) {
      SendResult delivery =
          notifier(sink.url()).send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(((Refused) delivery).cause()).isEqualTo("invalid APISecret for CorpID: corp");
    }
  }

  @Test
  void invalidSettingsAreReported() {
    assertThat(Fixtures.problems(new WeChatKind(), "{}")).contains("no global Wechat CorpID set");
    assertThat(Fixtures.problems(new WeChatKind(), "{corp_id: x}"))
        .contains("no global Wechat Api Secret set");
    assertThat(Fixtures.problems(new WeChatKind(), "{corp_id: x, api_secret: y, message_type: z}"))
        .contains("does not match valid options");
  }
}
