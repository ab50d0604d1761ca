package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.pipeline.World.Member;
import tocsin.routing.RouteSpec;

/// Which member sends when readiness or configuration differ.
final class SendOrderTest {
  /// During a rollout, an index can mean different integrations on different members.
  @Test
  void oneMemberSendsToAllIntegrationsOfAGroup() {
    var wide = new World();
    wide.integrations = 3;
    Member one = wide.start("a");
    wide.start("b");
    wide.start("c");
    for (int i = 0; i < 20; i++) {
      one.post(wide.firing("Down" + i, "1"));
    }
    wide.advance(15);
    assertThat(wide.sent).hasSize(60);
    assertThat(wide.senders.values()).hasSize(20).allMatch(members -> members.size() == 1);
  }

  @Test
  void anUnreadyMemberDelaysNoPage() {
    var slow = new World();
    slow.peerStep = Duration.ofSeconds(15);
    Member one = slow.start("a");
    slow.start("b");
    slow.settling = Duration.ofHours(1);
    slow.start("c");
    slow.advance(1);
    for (int i = 0; i < 9; i++) {
      one.post(slow.firing("Down" + i, "1"));
    }
    slow.advance(20);
    assertThat(slow.sent).hasSize(9);
  }

  /// The peer never becomes ready, and the alerts resolve within seconds.
  @Test
  void shortAlertsAreSentWhileAPeerIsUnready() {
    var slow = new World();
    RouteSpec often =
        World.groupedByName(
            Optional.of(Duration.ofSeconds(1)),
            Optional.of(Duration.ofSeconds(2)),
            Optional.empty());
    Member one = slow.start("a", slow.config(often));
    slow.settling = Duration.ofHours(1);
    slow.start("b", slow.config(often));
    slow.advance(1);
    for (int i = 0; i < 9; i++) {
      one.post(slow.firing("Down" + i, "1"));
    }
    slow.advance(3);
    for (int i = 0; i < 9; i++) {
      one.post(slow.resolved("Down" + i, "1"));
    }
    slow.advance(30);
    assertThat(slow.sent.stream().filter(line -> line.contains("+1"))).hasSize(9);
    assertThat(slow.sent.stream().filter(line -> line.contains("-1"))).hasSize(9);
  }

  /// As during a rollout: it may never form the group.
  @Test
  void aMemberWithOtherRoutesDelaysNoPage() {
    var mixed = new World();
    mixed.peerStep = Duration.ofSeconds(15);
    Member one = mixed.start("a");
    mixed.start("b");
    Member other = mixed.start("c");
    mixed.advance(5);
    other.pipeline.use(mixed.config(World.to("chat", World.groupedByName())));
    mixed.advance(1);
    for (int i = 0; i < 9; i++) {
      one.post(mixed.firing("Down" + i, "1"));
    }
    mixed.advance(20);
    assertThat(mixed.sent.stream().filter(line -> line.contains("pager"))).hasSize(9);
  }
}
