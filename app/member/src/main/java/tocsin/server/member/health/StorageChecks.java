package tocsin.server.member.health;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.rules.StorageAccess;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.rules.RulesPart;

/// Finds out whether this member can use the external storages of its rules. Thread-safe.
final class StorageChecks {
  /// A check that takes longer has failed.
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final Logger LOG = LoggerFactory.getLogger(StorageChecks.class);

  private final RulesPart rules;
  private final Environment environment;
  private final Executor threads;

  /// The last check of each kind. One that hangs is not started again.
  private final Map<Fault, CompletableFuture<Optional<String>>> last = new ConcurrentHashMap<>();

  StorageChecks(RulesPart rules, Environment environment, Executor threads) {
    this.rules = rules;
    this.environment = environment;
    this.threads = threads;
  }

  /// Checks what the rules suspect, and what has failed before. All teams of a storage fail
  /// together if the way to it is lost, so one of them is enough.
  Set<Fault> own(Set<Fault> earlier) throws InterruptedException {
    var chosen = new HashMap<String, Map.Entry<Fault, StorageAccess>>();
    for (StorageAccess access : rules.storageAccess()) {
      String storage = rules.storages().nameOf(access.group());
      Fault fault = Fault.of(access, storage);
      String use = access.kind() + storage;
      if (earlier.contains(fault)) {
        chosen.merge(use, Map.entry(fault, access), (a, b) -> earlier.contains(a.getKey()) ? a : b);
      } else if (access.isSuspect()) {
        chosen.putIfAbsent(use, Map.entry(fault, access));
      }
    }
    var checks = new TreeMap<Fault, StorageAccess>();
    chosen.values().forEach(each -> checks.put(each.getKey(), each.getValue()));
    return failing(checks);
  }

  /// Which of a peer's faults this member has too. One that it cannot check counts.
  Set<Fault> shared(Set<Fault> ofPeer) throws InterruptedException {
    var checks = new TreeMap<Fault, StorageAccess>();
    for (StorageAccess access : rules.storageAccess()) {
      Fault fault = Fault.of(access, rules.storages().nameOf(access.group()));
      if (ofPeer.contains(fault)) {
        checks.putIfAbsent(fault, access);
      }
    }
    var shared = new TreeSet<>(ofPeer);
    shared.removeAll(checks.keySet());
    shared.addAll(failing(checks));
    return shared;
  }

  private Set<Fault> failing(Map<Fault, StorageAccess> checks) throws InterruptedException {
    var results = new TreeMap<Fault, CompletableFuture<Optional<String>>>();
    checks.forEach((fault, access) -> results.put(fault, start(fault, access)));
    if (!results.isEmpty()) {
      environment.await(
          CompletableFuture.allOf(results.values().toArray(CompletableFuture[]::new)), TIMEOUT);
    }
    var failing = new TreeSet<Fault>();
    results.forEach((fault, result) ->
        result
            .getNow(Optional.of("no response"))
            .ifPresent(error -> {
              LOG.atDebug()
                  .addKeyValue("fault", fault.text())
                  .addKeyValue("err", error)
                  .log("A check of a storage failed");
              failing.add(fault);
            }));
    return failing;
  }

  private CompletableFuture<Optional<String>> start(Fault fault, StorageAccess access) {
    last.values().removeIf(CompletableFuture::isDone);
    return last.computeIfAbsent(
        fault,
        _ ->
            CompletableFuture.supplyAsync(access.check(), threads)
                .exceptionally(e -> Optional.of(e.toString())));
  }
}
