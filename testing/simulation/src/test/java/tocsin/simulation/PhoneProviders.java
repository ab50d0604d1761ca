package tocsin.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import tocsin.http.Sink;

/// Twilio, Pushover and a calendar on loopback, in virtual time. Like the real ones, the providers
/// only queue a request, and know its outcome later. The user agent is the member's name.
final class PhoneProviders implements AutoCloseable {
  static final Duration OUTCOME_DELAY = Duration.ofSeconds(20);

  final List<Accepted> accepted = new CopyOnWriteArrayList<>();
  final List<String> cancelled = new CopyOnWriteArrayList<>();
  volatile Sink.Reply calendar = Sink.text(404, "");

  private final InstantSource clock;
  private final Sink sink =
      new Sink((socket, all) -> reply(all.requests().getLast()).to(socket, all));

  /// A call, SMS or Pushover message.
  ///
  /// @param what the kind and the recipient, such as `push ana`
  record Accepted(String id, Instant at, String member, String what, String text) {}

  PhoneProviders(InstantSource clock) {
    this.clock = clock;
  }

  String url() {
    return sink.url();
  }

  int fetches() {
    return (int)
        sink.requests().stream().filter(each -> each.target().endsWith("/calendar")).count();
  }

  private Sink.Reply reply(Sink.Request request) {
    String[] target = request.target().split("\\?", 2);
    List<String> path = List.of(target[0].replace(".json", "").split("/", -1));
    Map<String, String> form = form(target.length > 1 ? target[1] : request.body());
    String member = request.header("User-Agent");
    String parent = path.get(path.size() - 2);
    return switch (path.getLast()) {
      case "calendar" -> calendar;
      case "messages" -> accept(member, "push " + form.get("user"), form, "title");
      case "Calls" -> accept(member, "call", form, "Twiml");
      case "Messages" -> accept(member, "sms", form, "Body");
      case "cancel" -> {
        cancelled.add(parent);
        yield Sink.json(200, "{\"status\":1}");
      }
      default -> Sink.json(200, outcome(parent, path.getLast()));
    };
  }

  private Sink.Reply accept(String member, String what, Map<String, String> form, String field) {
    String id = "ID" + accepted.size();
    accepted.add(new Accepted(id, clock.instant(), member, what, form.getOrDefault(field, "")));
    return Sink.json(
        what.startsWith("push") ? 200 : 201,
        "{\"sid\":\"%s\",\"receipt\":\"%s\"}".formatted(id, id));
  }

  /// Calls are answered, an SMS is from an unregistered sender, and alarms ring on.
  private String outcome(String resource, String id) {
    Instant at = accepted.get(Integer.parseInt(id.substring(2))).at();
    if (clock.instant().isBefore(at.plus(OUTCOME_DELAY))) {
      return "{\"status\":\"queued\"}";
    }
    return switch (resource) {
      case "Calls" -> "{\"status\":\"completed\"}";
      case "Messages" -> "{\"status\":\"undelivered\",\"error_code\":30034}";
      default -> "{\"acknowledged\":0,\"expired\":0}";
    };
  }

  private static Map<String, String> form(String text) {
    var form = new HashMap<String, String>();
    for (String field : text.split("&", -1)) {
      String[] pair = field.split("=", 2);
      form.put(pair[0], pair.length == 1 ? "" : URLDecoder.decode(pair[1], UTF_8));
    }
    return form;
  }

  @Override
  public void close() {
    sink.close();
  }
}
