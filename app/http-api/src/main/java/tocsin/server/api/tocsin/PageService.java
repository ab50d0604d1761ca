package tocsin.server.api.tocsin;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.labels.Quoting;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.oncall.Addresses;
import tocsin.oncall.ReceiverGraph;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.Handoffs;
import tocsin.pipeline.PagesByHand;
import tocsin.server.api.alertmanager.Alerting;
import tocsin.server.http.RequestScope;
import tocsin.server.member.environment.LoopCalls;

/// Pages by hand and open groups, in the scope of the request. Methods block.
///
/// @param alerting lists the receivers of that scope
/// @param isSupported whether every live member routes such a page
public record PageService(
    AlertPipeline pipeline,
    EventLoop loop,
    Alerting alerting,
    BooleanSupplier isSupported,
    String externalUrl) {
  /// What can be paged: the caller's own receivers, those that lead to a schedule, every schedule,
  /// and the people of the caller and of the server.
  public List<String> receivers() throws InterruptedException {
    Set<String> own =
        alerting.receivers().stream().map(Alerting.ReceiverView::name).collect(Collectors.toSet());
    Optional<Scope> scope = RequestScope.current();
    return onLoop(() -> {
      ReceiverGraph reach = pipeline.onCallHost().reach();
      return Stream.concat(
              reach.working().stream()
                  .filter(name -> own.contains(name) || !reach.onCall(name, loop.now()).isEmpty())
                  .sorted(),
              reach.addresses().stream()
                  .filter(reach::canPage)
                  .filter(name ->
                      Addresses.isSchedule(name)
                          || scope.isEmpty()
                          || reach.scopeOf(name).map(scope.get()::includes).orElse(true))
                  .sorted())
          .toList();
    });
  }

  /// Returns when the page is durable.
  ///
  /// @param name a receiver, an address, or the name of just one person or schedule
  /// @throws IllegalArgumentException for the user, if nothing was sent
  public PagesByHand.Sent page(String name, String by, String note, Optional<Alert> about)
      throws InterruptedException {
    List<String> known = receivers();
    List<String> meant =
        known.contains(name)
            ? List.of(name)
            : pipeline.onCallHost().reach().addressesOf(name).stream()
                .filter(known::contains)
                .toList();
    if (meant.size() != 1) {
      throw new IllegalArgumentException(
          "%s %s; expected one of: %s"
              .formatted(
                  Quoting.quote(name),
                  meant.isEmpty()
                      ? "is no receiver, person or schedule that reaches somebody"
                      : "has several meanings",
                  String.join(
                      ", ", (meant.isEmpty() ? known : meant).stream().limit(20).toList())));
    }
    String receiver = meant.getFirst();
    if (!isSupported.getAsBoolean()) {
      throw new IllegalArgumentException(
          "a member runs a version before 0.8.0, which would page the wrong receiver");
    }
    String link =
        about.map(alert -> externalUrl + "/respond?alert=" + alert.fingerprint()).orElse("");
    var request = new PagesByHand.Request(receiver, by, note, about, link, RequestScope.current());
    return LoopCalls.await(loop, () -> pipeline.pages().send(request))
        .orElseThrow(
            () -> new IllegalArgumentException("a limit on the number of alerts is reached"));
  }

  /// The open and the recently answered pages, newest first.
  public List<PagesByHand.Sent> recent() throws InterruptedException {
    Optional<Scope> scope = RequestScope.current();
    return onLoop(() -> pipeline.pages().recent(scope));
  }

  /// What a handoff of a schedule would list.
  public List<Handoffs.OpenGroup> open(String schedule) throws InterruptedException {
    Optional<Scope> scope = RequestScope.current();
    return onLoop(() -> new Handoffs(pipeline, loop::now).open(schedule, scope));
  }

  private <T> T onLoop(Supplier<T> read) throws InterruptedException {
    return LoopCalls.await(loop, () -> CompletableFuture.completedFuture(read.get()));
  }
}
