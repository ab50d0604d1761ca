package tocsin.jepsen.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;

/// Posts and deletes rule groups on random members. Each post has an expression of its own.
///
/// A write can wait ten seconds for a peer, so several groups are written at once. Each group gets
/// only a few writes, one after the other, because later ones would hide the loss of an earlier
/// one.
public final class ConfigWorkload implements Workload {
  /// The name in histories.
  public static final String NAME = "configs";

  /// The flag that members need.
  public static final String FLAG = "--web.enable-config-api";

  private static final String NAMESPACE = "jepsen";
  private static final String GROUPS = "/mimir/prometheus/config/v1/rules";
  private static final int OPEN_GROUPS = 8;
  private static final int MAX_WRITES = 4;
  private static final int STEPS_PER_WRITE = 2;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Cluster cluster;
  private final RandomGenerator random;
  private final Recorder recorder;
  private final List<Group> open = new ArrayList<>();
  private int steps;
  private int made;

  /// A group that is still being written.
  private static final class Group {
    final String name;
    final int planned;
    int writes;
    boolean posted;
    CompletableFuture<?> last = CompletableFuture.completedFuture(true);

    Group(String name, int planned) {
      this.name = name;
      this.planned = planned;
    }
  }

  public ConfigWorkload(Cluster cluster, RandomGenerator random, History history) {
    this.cluster = cluster;
    this.random = random;
    this.recorder = new Recorder(history, NAME);
  }

  @Override
  public void step() {
    if (steps++ % STEPS_PER_WRITE != 0) {
      return;
    }
    open.removeIf(group -> group.writes == group.planned && group.last.isDone());
    while (open.size() < OPEN_GROUPS) {
      open.add(new Group("group-" + made++, 1 + random.nextInt(MAX_WRITES)));
    }
    List<Group> idle =
        open.stream().filter(group -> group.writes < group.planned && group.last.isDone()).toList();
    if (!idle.isEmpty()) {
      write(idle.get(random.nextInt(idle.size())), cluster.anyone(random));
    }
  }

  private void write(Group group, Member member) {
    group.writes++;
    group.posted = !group.posted || random.nextInt(3) == 0;
    if (group.posted) {
      String expression = "vector(" + group.writes + ")";
      byte[] body =
          "{name: %s, interval: 1m, rules: [{record: jepsen_stored, expr: '%s', labels: {group: %1$s}}]}"
              .formatted(group.name, expression)
              .getBytes(UTF_8);
      URI uri = member.uri(GROUPS + "/" + NAMESPACE);
      Map<String, String> headers = Map.of("Content-Type", "application/yaml");
      String key = group.name + " " + expression;
      group.last = start("post", member, key, () -> Http.post(uri, headers, body));
    } else {
      URI uri = member.uri(GROUPS + "/" + NAMESPACE + "/" + group.name);
      group.last = start("delete", member, group.name, () -> Http.delete(uri));
    }
  }

  private CompletableFuture<?> start(
      String kind, Member member, String key, Supplier<Http.Answer> request) {
    return CompletableFuture.supplyAsync(
        () -> recorder.operate(kind, member, key, request), Thread::startVirtualThread);
  }

  @Override
  public void finish() {
    open.forEach(group -> group.last.join());
  }

  @Override
  public void read() {
    for (Member member : cluster.members()) {
      read(member, "stored", () -> stored(member));
      read(member, "running", () -> running(member));
    }
  }

  /// Records a list as a whole, so that an empty one counts too.
  private void read(Member member, String list, Supplier<Map<String, String>> groups) {
    Waiting.until(
        member.name() + " lists its " + list + " groups",
        Duration.ofSeconds(20),
        () -> {
          String json = JSON.writeValueAsString(groups.get());
          recorder.note("read", Outcome.OK, member.name(), list, json);
          return true;
        });
  }

  private static Map<String, String> stored(Member member) {
    Http.Answer answer = Http.get(member.uri(GROUPS));
    var groups = new TreeMap<String, String>();
    if (answer.status() != 404) {
      var yaml = new Load(LoadSettings.builder().build());
      JsonNode namespaces = JSON.valueToTree(yaml.loadFromString(answer.required().body()));
      for (JsonNode group : namespaces.path(NAMESPACE)) {
        groups.put(group.path("name").asText(), group.at("/rules/0/expr").asText());
      }
    }
    return groups;
  }

  private static Map<String, String> running(Member member) {
    var groups = new TreeMap<String, String>();
    JsonNode rules = Http.get(member.uri("/api/v1/rules")).required().json();
    for (JsonNode group : rules.at("/data/groups")) {
      if (group.path("file").asText().equals("api:///" + NAMESPACE)) {
        groups.put(group.path("name").asText(), group.at("/rules/0/query").asText());
      }
    }
    return groups;
  }
}
