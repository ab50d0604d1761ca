package tocsin.jepsen.release.surface;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.Collections;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import tocsin.jepsen.process.Http;

/// The requests and mails of all integrations, with their values, for an alert that fires and
/// resolves. `member/integrations.yml` gives each integration a path or recipient of its own.
final class PayloadSurface {
  private static final Set<String> TRANSPORT_HEADERS =
      Set.of("content-length", "connection", "accept-encoding", "content-transfer-encoding");

  /// Only the presence of these is listed.
  private static final Set<String> VARYING_HEADERS =
      Set.of("date", "message-id", "idempotency-key", "x-amz-date", "x-amz-content-sha256");

  /// A MIME boundary, the signature and date of AWS, a version, or the address of a mock.
  private static final Pattern VARYING_PART =
      Pattern.compile(
          "\\s*boundary=.*|(?<=Signature=).*|(?<=/)\\d{8}(?=/)|(?<=^Alertmanager/).*|^127[.:\\d]+");

  private static final String ALERT =
      """
      [{"labels": {"alertname": "HighLoad", "instance": "a<&>", "job": "node", "severity": "critical"},
        "annotations": {"summary": "it's \\"hot\\" & <b>é</b>"},
        "generatorURL": "http://prometheus.example/graph?g0.expr=up&g0.tab=1",
        "startsAt": "2020-01-01T00:00:00Z"%s}]
      """;

  /// The code in an SMS, which follows from the idempotency key.
  private static final Pattern REPLY_CODE = Pattern.compile("(?<=reply: ack )\\d{6}$");

  /// Leaves out the paths of the other scenarios, of which most have one segment.
  private static final String INTEGRATION_PATH = "/(?!api/v2/alerts|shadowed/|paging/).+/.*";

  private final Listing listing;

  PayloadSurface(Listing listing) {
    this.listing = listing;
  }

  void fireAndResolve(ObservedMember member, MockServices mocks)
      throws IOException, MessagingException {
    list("firing", mocks, () -> send(member, "", 1));
    list("resolved", mocks, () -> send(member, ", \"endsAt\": \"2020-01-01T01:00:00Z\"", 2));
  }

  private static void send(ObservedMember member, String end, int attempts) {
    member.json("POST /api/v2/alerts", ALERT.formatted(end));
    member.await(
        "/api/tocsin/v1/receivers",
        "every integration has sent notification " + attempts,
        body ->
            assertThat(Http.parse(body))
                .filteredOn(each -> each.path("receiver").asText().equals("all"))
                .isNotEmpty()
                .allMatch(
                    each -> each.path("attempts").asInt() >= attempts && each.has("lastSuccess")));
  }

  /// Lists the requests and mails that arrive while `sending` runs.
  void list(String status, MockServices mocks, Runnable sending)
      throws IOException, MessagingException {
    int earlierRequests = mocks.requests.size();
    int earlierMails = mocks.smtp.mails().size();
    sending.run();
    mocks.requests.stream()
        .skip(earlierRequests)
        .filter(request -> request.url().getPath().matches(INTEGRATION_PATH))
        .forEach(request -> request(status, request));
    for (var mail : mocks.smtp.mails().stream().skip(earlierMails).toList()) {
      var message = new MimeMessage(null, new ByteArrayInputStream(mail.message().getBytes(UTF_8)));
      String section = "mail to " + message.getAllRecipients()[0] + " " + status;
      mail.commands().forEach(command -> listing.add(section, "command " + command));
      part(section, "message", message);
    }
  }

  /// Routes match the labels of a built-in alert, and templates name its annotations.
  void alert(String name, JsonNode alert) {
    for (var label : alert.path("labels").properties()) {
      text("alert " + name, "label " + label.getKey(), label.getValue().asText());
    }
    for (var annotation : alert.path("annotations").properties()) {
      text("alert " + name, "annotation " + annotation.getKey(), "*");
    }
  }

  void request(String status, MockServices.Request request) {
    String section = request.url().getRawPath() + " " + request.method() + " " + status;
    request
        .headers()
        .forEach((name, values) -> header(section, "header", name, String.join(", ", values)));
    form(section, "parameter", Objects.toString(request.url().getRawQuery(), ""));
    if (request.body().startsWith("{")) {
      json(section, "$", Http.parse(request.body()));
    } else {
      form(section, "form", request.body());
    }
  }

  private void part(String section, String path, Part part) throws IOException, MessagingException {
    for (var header : Collections.list(part.getAllHeaders())) {
      header(
          section,
          path + " header",
          header.getName(),
          MimeUtility.decodeText(MimeUtility.unfold(header.getValue())));
    }
    if (part.getContent() instanceof Multipart parts) {
      for (int i = 0; i < parts.getCount(); i++) {
        part(section, path + "[" + i + "]", parts.getBodyPart(i));
      }
    } else {
      text(section, path + " body", part.getContent().toString());
    }
  }

  private void header(String section, String path, String name, String value) {
    String key = name.toLowerCase(Locale.ROOT);
    if (VARYING_HEADERS.contains(key)) {
      listing.add(section, path + " " + key);
    } else if (!TRANSPORT_HEADERS.contains(key)) {
      text(section, path + " " + key, VARYING_PART.matcher(value).replaceAll("*"));
    }
  }

  private void form(String section, String kind, String text) {
    for (String pair : text.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      if (parts.length == 2) {
        text(
            section,
            kind + " " + parts[0],
            REPLY_CODE.matcher(URLDecoder.decode(parts[1], UTF_8)).replaceAll("*"));
      }
    }
  }

  void text(String section, String path, String value) {
    json(section, path, new TextNode(value));
  }

  private void json(String section, String path, JsonNode node) {
    if (node.isEmpty()) {
      listing.add(section, path + " = " + node);
    } else if (node.isArray()) {
      for (int i = 0; i < node.size(); i++) {
        json(section, path + "[" + i + "]", node.get(i));
      }
    } else {
      node.properties()
          .forEach(field -> json(section, path + "." + field.getKey(), field.getValue()));
    }
  }
}
