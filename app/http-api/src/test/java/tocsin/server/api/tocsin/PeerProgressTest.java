package tocsin.server.api.tocsin;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.mesh.MeshView;
import tocsin.mesh.MeshView.Member;
import tocsin.mesh.MeshView.Peer;

class PeerProgressTest {
  private static MeshView.MapView map(String name, Peer... peers) {
    return new MeshView.MapView(name, 0, "", "", List.of(peers));
  }

  @Test
  void aPeerLagsAsMuchAsOnItsSlowestMap() {
    var view =
        new MeshView(
            "a",
            List.of(new Member("b", "", ofSeconds(-1)), new Member("c", "", ofSeconds(2))),
            List.of(
                map(
                    "alerts",
                    new Peer("b", ofSeconds(7), 2, false),
                    new Peer("c", ofSeconds(0), 0, true)),
                map("nflog", new Peer("b", ofSeconds(3), 4, true))));

    assertThat(PeerProgress.of(view))
        .containsExactly(
            new PeerProgress("b", ofSeconds(-1), ofSeconds(7), 6, List.of("alerts")),
            new PeerProgress("c", ofSeconds(2), ofSeconds(0), 0, List.of()));
  }
}
