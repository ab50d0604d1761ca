package tocsin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RendezvousHashTest {
  private static final List<String> MEMBERS = List.of("a", "b", "c", "d");

  @Test
  void theOrderIsThatOfTheRanks() {
    for (String key : List.of("", "group", "{}:{alertname=\"x\"}")) {
      List<String> order = RendezvousHash.order(MEMBERS, "a", key);
      assertThat(order).containsExactlyInAnyOrderElementsOf(MEMBERS);
      assertThat(order)
          .allSatisfy(member ->
              assertThat(RendezvousHash.rank(MEMBERS, member, key))
                  .isEqualTo(order.indexOf(member)));
    }
  }

  @Test
  void theLocalMemberIsAlwaysIncluded() {
    assertThat(RendezvousHash.order(List.of(), "a", "key")).containsExactly("a");
    assertThat(RendezvousHash.order(List.of("b"), "a", "key")).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void removingAMemberKeepsTheOrderOfTheOthers() {
    for (String key : IntStream.range(0, 50).mapToObj(i -> "g" + i).toList()) {
      List<String> before = RendezvousHash.order(MEMBERS, "a", key);
      List<String> after = RendezvousHash.order(List.of("a", "b", "d"), "a", key);
      assertThat(after).isEqualTo(before.stream().filter(each -> !each.equals("c")).toList());
    }
  }
}
