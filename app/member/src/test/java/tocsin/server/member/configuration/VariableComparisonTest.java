package tocsin.server.member.configuration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tocsin.loop.EventLoop;
import tocsin.replica.ReplicatedMap;
import tocsin.server.member.configuration.VariablesSchema.Announcement;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

class VariableComparisonTest {
  private static final Duration A_WHILE = Duration.ofMinutes(2);
  private static final String TEXT = "text";

  private final SimLoop loop = new SimLoop(Instant.parse("2027-01-01T00:00:00Z"));
  private final PeerNetwork network = new PeerNetwork(loop, Duration.ofMillis(5));
  private final Map<String, TestMember> running = new HashMap<>();
  private final Set<String> withData = new HashSet<>();

  /// Each label that any member has used since it stopped waiting.
  private final Set<String> labels = new HashSet<>();

  private String reference = "${MY_REPLICA}";
  private int configuredPeers = 1;

  /// Runs no task once its member has stopped.
  private final class MemberLoop implements EventLoop {
    boolean stopped;

    @Override
    public Instant now() {
      return loop.now();
    }

    @Override
    public long monotonicNanos() {
      return loop.monotonicNanos();
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
      return loop.after(
          delay,
          () -> {
            if (!stopped) {
              task.run();
            }
          });
    }

    @Override
    public void execute(Runnable task) {
      after(Duration.ZERO, task);
    }
  }

  private final class TestMember implements VariableComparison.Cluster {
    final String name;
    final String value;
    final MemberLoop process = new MemberLoop();
    final VariableComparison comparison;
    boolean isText;
    boolean evaluates;
    boolean lacks;

    TestMember(String name, String value) {
      this.name = name;
      this.value = value;
      this.comparison =
          new VariableComparison(
              network.start(name),
              process,
              this,
              withData.add(name),
              Map.of(reference, Optional.of(value)),
              differing -> {
                isText = differing.contains(reference);
                evaluate();
              });
    }

    void evaluate() {
      if (evaluates) {
        labels.add(label());
      }
    }

    String label() {
      return isText ? TEXT : value;
    }

    void stopWaiting() {
      comparison.start();
      evaluates = true;
      evaluate();
    }

    @Override
    public String self() {
      return name;
    }

    @Override
    public List<String> peers() {
      var peers = new ArrayList<>(running.keySet());
      peers.remove(name);
      return peers;
    }

    @Override
    public boolean isComplete() {
      return peers().size() >= configuredPeers;
    }

    @Override
    public void lacksVariable(boolean lacks) {
      this.lacks = lacks;
    }
  }

  private TestMember start(String name, String value) {
    running.put(name, new TestMember(name, value));
    loop.advance(Duration.ofSeconds(1));
    for (TestMember member : running.values()) {
      if (!member.evaluates && !member.comparison.awaitsPeers()) {
        member.stopWaiting();
      }
    }
    loop.advance(A_WHILE);
    return running.get(name);
  }

  private void stop(String name) {
    running.remove(name).process.stopped = true;
    network.crash(name);
    loop.advance(A_WHILE);
  }

  private void restart(String name, String value) {
    stop(name);
    start(name, value);
  }

  private List<String> current() {
    return running.values().stream().map(TestMember::label).toList();
  }

  @Test
  void aValueThatDiffersIsNeverUsedWhoeverStopsOrIsReplaced() {
    assertThat(start("a", "1").evaluates).isFalse();
    start("b", "2");
    stop("a");
    loop.advance(Duration.ofDays(6));
    network.forget();
    restart("b", "3");
    start("c", "4");
    stop("b");
    stop("c");
    assertThat(start("c", "5").evaluates).isTrue();

    assertThat(labels).containsExactly(TEXT);
  }

  @Test
  void twoMembersOfOneZoneDoNotOutvoteAnAbsentThird() {
    configuredPeers = 2;
    start("a", "east");
    start("b", "east");
    start("c", "west");
    stop("c");
    restart("a", "east");
    loop.advance(Duration.ofDays(4));

    assertThat(labels).containsExactly(TEXT);
  }

  @Test
  void aMemberWithoutAValueHasNoVoteAndKnowsThatItLacksOne() {
    configuredPeers = 2;
    start("c", "");
    start("a", "prod");
    start("b", "prod");
    loop.advance(Duration.ofHours(2));
    assertThat(running.values()).filteredOn(each -> each.lacks).containsOnly(running.get("c"));

    stop("c");
    restart("a", "prod");
    assertThat(labels).doesNotContain(TEXT);
    assertThat(current()).containsOnly("prod");
  }

  @Test
  void anEqualValueIsUsedThroughoutARollingChange() {
    start("a", "eu");
    start("b", "eu");
    restart("a", "us");
    stop("b");
    start("c", "us");
    loop.advance(Duration.ofDays(1));

    assertThat(labels).containsExactlyInAnyOrder("eu", "us");
    assertThat(current()).containsOnly("us");
  }

  @Test
  void aValueThatWasEqualBecomesTextOnceNoRolloutExplainsTheDifference() {
    start("a", "east");
    start("b", "east");
    start("c", "west");
    assertThat(current()).doesNotContain(TEXT);

    loop.advance(VariableComparison.LONGEST_ROLLOUT);

    assertThat(current()).containsOnly(TEXT);
  }

  @Test
  void aCorrectedValueIsExpandedAgain() {
    start("a", "eu");
    start("b", "ue");
    restart("b", "eu");

    assertThat(current()).containsOnly("eu");
  }

  @Test
  void aSingleMemberExpandsUntilASecondHasAnotherValue() {
    configuredPeers = 0;
    assertThat(start("a", "1").label()).isEqualTo("1");
    start("b", "2");
    stop("b");

    assertThat(labels).containsExactlyInAnyOrder("1", TEXT);
    assertThat(current()).containsOnly(TEXT);
  }

  @Test
  void theHostNameOfANewSingleMemberIsNeverUsed() {
    reference = "${HOSTNAME}";
    configuredPeers = 0;
    start("a", "pod-x");
    restart("a", "pod-y");

    assertThat(labels).containsExactly(TEXT);
  }

  @Test
  void anUpgradedSingleMemberKeepsItsHostName() {
    reference = "${HOSTNAME}";
    configuredPeers = 0;
    withData.add("a");
    start("a", "host");
    restart("a", "host");

    assertThat(labels).containsExactly("host");
  }

  @Test
  void anEqualHostNameIsExpanded() {
    reference = "${HOSTNAME}";
    start("a", "same");
    start("b", "same");

    assertThat(labels).containsExactly("same");
  }

  @Test
  void aVariableThatAReloadAddsIsExpandedUntilAPeerHasItToo() {
    TestMember first = start("a", "1");
    TestMember second = start("b", "1");
    reference = "${ZONE}";

    first.comparison.use(Map.of(reference, Optional.of("east")));
    loop.advance(A_WHILE);
    assertThat(first.isText).isFalse();
    second.comparison.use(Map.of(reference, Optional.of("west")));
    loop.advance(A_WHILE);

    assertThat(current()).containsOnly(TEXT);
  }

  @Test
  void peersGetNoValue() {
    var schema = VariablesSchema.MAP;
    ReplicatedMap<String, Announcement> map = network.start("spy").open(schema, loop);
    start("a", "hunter2");

    Announcement sent = map.get("a").orElseThrow();
    byte[] bytes = schema.values().encode(sent);
    assertThat(new String(bytes, ISO_8859_1)).contains(reference).doesNotContain("hunter2");
    assertThat(schema.values().decode(bytes)).isEqualTo(sent);
  }
}
