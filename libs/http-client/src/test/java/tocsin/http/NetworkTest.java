package tocsin.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.eclipse.jetty.client.HttpClient;
import org.junit.jupiter.api.Test;
import tocsin.http.HttpSettings.Authorization;

final class NetworkTest {
  @Test
  void clientsAreStoppedBeforeTheThreadsTheyUse() throws Exception {
    try (var sink = new Sink(Sink.text(200, ""))) {
      var network = new Network(TestNetworks.NETWORK.rules());
      var live = new LiveClient(HttpSettings.DEFAULT, network);
      HttpClient client = live.acquire().client();
      assertThat(client.GET(sink.url()).getStatus()).isEqualTo(200);
      network.close();
      assertThat(client.isStopped()).isTrue();
    }
  }

  /// Hundreds of receivers typically have only a few distinct connection settings.
  @Test
  void sendersWithEqualConnectionSettingsShareAClient() throws Exception {
    try (var network = new Network(TestNetworks.NETWORK.rules())) {
      var senders = new ArrayList<LiveClient>();
      for (int i = 0; i < 600; i++) {
        Authorization own = new Authorization.Token("Bearer", Secret.of("secret " + i));
        senders.add(new LiveClient(HttpSettings.DEFAULT.with(own), network));
      }
      HttpClient first = senders.getFirst().acquire().client();
      for (LiveClient sender : senders) {
        assertThat(sender.acquire().client()).isSameAs(first);
      }
      var direct = new LiveClient(withoutHttp2(), network);
      assertThat(direct.acquire().client()).isNotSameAs(first);
      assertThat(network.clients()).isEqualTo(2);
    }
  }

  private static HttpSettings withoutHttp2() {
    HttpSettings all = HttpSettings.DEFAULT;
    return new HttpSettings(
        all.authorization(), all.tls(), all.followsRedirects(), false, all.proxy(), all.headers());
  }

  @Test
  void theLastReleaseStopsTheClient() throws Exception {
    try (var network = new Network(TestNetworks.NETWORK.rules())) {
      HttpSettings settings = HttpSettings.DEFAULT;
      Network.ClientKey key = network.key(settings);
      HttpClient client = network.lease(key, settings);
      assertThat(network.lease(key, settings)).isSameAs(client);
      network.release(key);
      assertThat(client.isStarted()).isTrue();
      network.release(key);
      assertThat(client.isStopped()).isTrue();
      assertThat(network.lease(key, settings)).isNotSameAs(client);
    }
  }
}
