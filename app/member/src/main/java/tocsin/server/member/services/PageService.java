package tocsin.server.member.services;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.labels.Quoting;
import tocsin.labels.Scope;
import tocsin.oncall.Addresses;
import tocsin.oncall.ReceiverGraph;
import tocsin.pipeline.PagesByHand;
import tocsin.server.member.Member;
import tocsin.server.member.alerts.PipelinePart;

/// Pages a receiver by hand, and lists who has answered.
public final class PageService {
  private final String externalUrl;
  private final PipelinePart part;
  private final ReceiverService receivers;

  PageService(Member member, ReceiverService receivers) {
    this.externalUrl = member.settings().externalUrl();
    this.part = member.pipeline();
    this.receivers = receivers;
  }

  public Instant now() {
    return part.loop().now();
  }

  /// What can be paged: the caller's own receivers, those that lead to a schedule, every schedule,
  /// and the people of the caller and of the server.
  public List<String> receivers(Optional<Scope> scope) throws InterruptedException {
    Set<String> own = Set.copyOf(receivers.names(scope));

    return part.read(pipeline -> {
      ReceiverGraph reach = pipeline.onCallHost().reach();
      return Stream.concat(
              reach.working().stream()
                  .filter(name -> own.contains(name) || !reach.onCall(name, now()).isEmpty())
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
  public PagesByHand.Sent page(
      Optional<Scope> scope, String name, String by, String note, Optional<Alert> about)
      throws InterruptedException {
    List<String> known = receivers(scope);
    List<String> meant =
        known.contains(name)
            ? List.of(name)
            : part.reach().addressesOf(name).stream().filter(known::contains).toList();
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

    String link =
        about.map(alert -> externalUrl + "/respond?alert=" + alert.fingerprint()).orElse("");
    var request = new PagesByHand.Request(receiver, by, note, about, link, scope);
    return part.write(pipeline -> pipeline.pages().send(request))
        .orElseThrow(
            () -> new IllegalArgumentException("a limit on the number of alerts is reached"));
  }

  /// The open and the recently answered pages, newest first.
  public List<PagesByHand.Sent> recent(Optional<Scope> scope) throws InterruptedException {

    return part.read(pipeline -> pipeline.pages().recent(scope));
  }
}
