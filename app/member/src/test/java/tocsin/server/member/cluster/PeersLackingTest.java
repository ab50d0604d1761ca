package tocsin.server.member.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PeersLackingTest {
  private final Map<String, Boolean> connected = new HashMap<>();
  private final PeersLacking peers =
      new PeersLacking(peer -> connected.getOrDefault(peer, false), connected::containsKey);

  @Test
  void aPeerThatIsJoiningOrHasCrashedIsNotTakenForAnOlderOne() {
    assertThat(peers.among(List.of("b"))).isEmpty();
    connected.put("b", true);
    assertThat(peers.among(List.of("b"))).isEmpty();
    connected.clear();
    assertThat(peers.among(List.of("b"))).isEmpty();
  }

  @Test
  void anOlderPeerCountsUntilItIsUpgradedOrGone() {
    connected.putAll(Map.of("b", false, "c", false));
    assertThat(peers.among(List.of("b", "c"))).containsExactly("b", "c");
    connected.clear();
    assertThat(peers.among(List.of("b", "c"))).containsExactly("b", "c");
    connected.put("b", true);
    assertThat(peers.among(List.of("b"))).isEmpty();
    assertThat(peers.among(List.of("b", "c"))).isEmpty();
  }
}
