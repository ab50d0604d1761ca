package tocsin.server.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import tocsin.server.kubernetes.ObjectDocument;
import tocsin.server.kubernetes.ObjectRef;
import tocsin.server.teams.TeamDocument;

class SidecarLimitsTest {
  private static ObjectDocument document(String namespace, String name, int length) {
    return new ObjectDocument(
        new ObjectRef("", "PrometheusRule", namespace, name, "", 1),
        TeamDocument.Kind.RULE_FILE,
        "namespace",
        true,
        "x".repeat(length),
        "",
        Map.of(),
        Map.of());
  }

  @Test
  void theLargestNamespaceLosesItsNewObjectsFirst() {
    var shares = new NamespaceShares(1_000);
    shares.add(document("bank", "new", 500), true);
    shares.add(document("bank", "running", 450), false);
    assertThat(shares.takeExcess()).isEmpty();
    shares.add(document("shop", "small", 100), true);
    assertThat(shares.takeExcess().map(ObjectRef::id)).contains("PrometheusRule/bank/new");
    assertThat(shares.takeExcess()).isEmpty();
  }

  @Test
  void aLongPageIsReadItemByItem() throws Exception {
    String item = "{\"a\": [{\"b\": \"" + "é".repeat(30_000) + "\"}]}";
    var items = new ArrayList<Integer>();
    String next =
        ListPage.read(
            "{\"items\": [%1$s, %1$s,%1$s], \"metadata\": {\"continue\": \"n\"}}".formatted(item),
            each -> items.add(each.at("/a/0/b").asText().length()));
    assertThat(items).containsExactly(30_000, 30_000, 30_000);
    assertThat(next).isEqualTo("n");
  }

  @Test
  void aWatchsErrorIsNoChange() throws Exception {
    var changes = new AtomicInteger();
    var events = new WatchEvents(changes::incrementAndGet);
    events.write(
        "{\"type\":\"ADDED\",\"object\":{\"type\":\"ERROR\"}}\n".getBytes(StandardCharsets.UTF_8));
    assertThat(events.hasFailed()).isFalse();
    events.write(
        "{\"type\":\"ERROR\",\"object\":{\"code\":410}}\n".getBytes(StandardCharsets.UTF_8));
    assertThat(events.hasFailed()).isTrue();
    assertThat(changes).hasValue(1);
  }
}
