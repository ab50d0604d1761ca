package tocsin.server.api.tocsin;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tocsin.integration.WordingException;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.layout.Preview;
import tocsin.nflog.LogKey;
import tocsin.notify.Destination;
import tocsin.notify.Integration;
import tocsin.notify.Receiver;
import tocsin.notify.SendResult;
import tocsin.oncall.ReceiverGraph;
import tocsin.outbox.DeliveryPolicy;
import tocsin.outbox.Health;
import tocsin.outbox.IntegrationId;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;
import tocsin.template.TemplateData.Facts;

/// A member with one dead and one pending outbox entry.
public final class FakeOutboxService implements OutboxService {
  public static final String GROUP = "{}:{alertname=\"Down\"}";

  public ReceiverGraph reach = ReceiverGraph.NONE;

  private final List<Outbox.Entry> outboxEntries = new ArrayList<>();
  private final List<String> decided = new ArrayList<>();
  private final Instant now;

  public FakeOutboxService(Instant now) {
    this.now = now;
    outboxEntries.add(outboxEntry("pager", OutboxEntry.State.DEAD, 9, "400: no such channel"));
    outboxEntries.add(outboxEntry("chat", OutboxEntry.State.PENDING, 3, "503: <busy>"));
  }

  private Outbox.Entry outboxEntry(
      String receiver, OutboxEntry.State state, int attempts, String cause) {
    return new Outbox.Entry(
        new LogKey(GROUP, receiver, "webhook", 0),
        new OutboxEntry(
            state,
            now.minusSeconds(90),
            now,
            attempts,
            Set.of(new Fingerprint(1)),
            Set.of(),
            "serverError",
            cause,
            List.of()));
  }

  @Override
  public Instant now() {
    return now;
  }

  @Override
  public List<Outbox.Entry> outboxEntries() {
    return List.copyOf(outboxEntries);
  }

  @Override
  public int decide(List<LogKey> keys, OutboxEntry.State as) {
    keys.forEach(key -> decided.add(as + " " + key.receiver()));
    outboxEntries.removeIf(entry -> keys.contains(entry.key()));
    return keys.size();
  }

  @Override
  public List<Receiver> receivers() {
    return List.of(receiver("pager"), receiver("chat"));
  }

  private static Receiver receiver(String name) {
    return new Receiver(name, List.of(new Integration("webhook", 0, true, _ -> delivered())));
  }

  private static SendResult delivered() {
    return new SendResult.Delivered(Map.of(), "status 200");
  }

  @Override
  public ReceiverGraph reach() {
    return reach;
  }

  @Override
  public List<Destination> destinations() {
    var failure = new Health.Failure(now, "serverError", "503: <busy>");
    var all = new ArrayList<Destination>();
    all.add(
        new Destination(
            new IntegrationId("chat", "webhook", 0),
            DeliveryPolicy.DEFAULT,
            new Health(
                Optional.of(now.minusSeconds(60)),
                Optional.of(failure),
                7,
                3,
                Duration.ofMillis(20)),
            2,
            now.plusSeconds(30)));
    return all;
  }

  @Override
  public Optional<List<Tested>> test(String receiver) {
    SendResult refused = new SendResult.Refused(SendResult.FailureReason.AUTH_ERROR, "401: who?");
    SendResult answer = receiver.equals("pager") ? delivered() : refused;
    return receiver.equals("nobody")
        ? Optional.empty()
        : Optional.of(
            List.of(
                new Tested(
                    new IntegrationId(receiver, "webhook", 0), answer, Duration.ofMillis(12))));
  }

  @Override
  public Optional<Facts> facts(String groupKey) {
    return groupKey.equals(GROUP)
        ? Optional.of(
            new Facts(
                "pager",
                "firing",
                List.of(),
                "unknown",
                Labels.of("alertname", "Down"),
                Labels.EMPTY,
                Labels.EMPTY,
                Labels.EMPTY,
                "http://am"))
        : Optional.empty();
  }

  @Override
  public List<String> groups(String receiver) {
    return receiver.equals("pager") ? List.of(GROUP) : List.of();
  }

  @Override
  public Optional<String> render(String groupKey, String template, boolean html)
      throws WordingException {
    if (template.contains("{{")) {
      throw new WordingException("template: :1: as asked");
    }
    return groupKey.equals(GROUP)
        ? Optional.of((html ? "html" : "text") + " <" + template + ">")
        : Optional.empty();
  }

  /// The retries and discards so far.
  public List<String> decided() {
    return decided;
  }

  @Override
  public List<String> currentGroups() {
    return List.of(GROUP);
  }

  @Override
  public List<Previewed> preview(String receiver, String groupKey) {
    return receiver.equals("chat")
        ? List.of(
            new Previewed(
                new IntegrationId(receiver, "email", 0),
                true,
                Optional.of("html replaces the whole body"),
                new Preview("About " + groupKey, List.of(), "\"><script>"),
                List.of()))
        : List.of();
  }
}
