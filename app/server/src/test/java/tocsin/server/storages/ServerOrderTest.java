package tocsin.server.storages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.promql.parse.ParserOptions;
import tocsin.storage.remote.Transport;

final class ServerOrderTest {
  @Test
  void aServerThatFailedIsAskedLast() {
    var asked = new ArrayList<String>();
    Forwarding.Client client =
        (_, url, _, _) -> {
          asked.add(url.getHost());
          if (url.getHost().equals("dead")) {
            throw new IOException("timeout");
          }
          byte[] empty =
              "{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":[]}}"
                  .getBytes(StandardCharsets.UTF_8);
          return new Transport.Answer(200, "application/json", "", empty);
        };
    var queries =
        new RemoteQueries(
            new Forwarding.Target(
                List.of(URI.create("http://dead"), URI.create("http://live")),
                Duration.ofSeconds(1),
                client,
                false,
                ParserOptions.ALL));

    assertThat(queries.instant("up", Instant.EPOCH).series()).isEmpty();
    assertThat(queries.instant("up", Instant.EPOCH).series()).isEmpty();
    assertThat(asked).containsExactly("dead", "live", "live");
  }
}
