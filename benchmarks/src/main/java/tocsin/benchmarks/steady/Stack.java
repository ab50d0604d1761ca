package tocsin.benchmarks.steady;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.ProcessUsage;

/// The processes of one product.
///
/// @param ruler serves the state of the rules
/// @param stores each gets all samples
record Stack(String name, URI ruler, List<URI> stores, List<ProcessUsage> processes) {
  /// Reads `name;ruler;store store…;pid pid…`, in which servers are `host:port`.
  static Stack parse(String argument) {
    String[] parts = argument.split(";", -1);
    return new Stack(
        parts[0],
        url(parts[1]),
        words(parts[2]).map(Stack::url).toList(),
        words(parts[3]).map(pid -> new ProcessUsage(Long.parseLong(pid))).toList());
  }

  private static Stream<String> words(String text) {
    return Stream.of(text.strip().split(" +", -1));
  }

  private static URI url(String address) {
    return URI.create("http://" + address);
  }

  void write(byte[] body) {
    stores.forEach(store -> Http.postSamples(store.resolve("/api/v1/write"), body).required());
  }

  /// Prints what each stack spends while a load runs.
  static void measure(List<Stack> stacks, Runnable load) {
    List<Double> before = stacks.stream().map(Stack::cpuSeconds).toList();
    load.run();
    List<Double> after = stacks.stream().map(Stack::cpuSeconds).toList();
    for (int i = 0; i < stacks.size(); i++) {
      Stack stack = stacks.get(i);
      System.out.printf(
          "%-16s cpu %6.2f s  rss %5d MiB  peak %5d MiB  %s%n",
          stack.name,
          after.get(i) - before.get(i),
          stack.processes.stream().mapToLong(ProcessUsage::residentMebibytes).sum(),
          stack.processes.stream().mapToLong(ProcessUsage::peakMebibytes).sum(),
          stack.work());
    }
  }

  double cpuSeconds() {
    return processes.stream().mapToDouble(ProcessUsage::cpuSeconds).sum();
  }

  /// Shows that all stacks did the same work.
  private String work() {
    List<String> health = rules().findValuesAsText("health");
    return "%d of %d rules ok, %d alerts"
        .formatted(
            Collections.frequency(health, "ok"),
            health.size(),
            Http.get(ruler.resolve("/api/v1/alerts")).json().at("/data/alerts").size());
  }

  JsonNode rules() {
    return Http.get(ruler.resolve("/api/v1/rules")).json();
  }
}
