package tocsin.server.ui.status;

import com.google.common.base.Splitter;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import tocsin.integration.WordingException;
import tocsin.labels.Labels;
import tocsin.nflog.LogKey;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.Refused;
import tocsin.notify.SendResult.Retryable;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;
import tocsin.server.api.tocsin.ReceiverSteps;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.OutboxService;
import tocsin.server.member.services.PreviewService;
import tocsin.server.member.services.ReceiverService;
import tocsin.server.member.services.ReceiverService.Tested;
import tocsin.server.member.services.Services;
import tocsin.server.responses.StepsResponse;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Notice;
import tocsin.server.ui.page.Phrases;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;
import tocsin.server.ui.page.RouteText;

/// `/receiver?name=…`: a receiver's health and outbox, test notifications and template previews.
@Path("/receiver")
@Scoped(Scoping.CONFINED)
public final class ReceiverPage {
  private static final int MAX_ENTRIES = 100;

  private final ReceiverService receivers;
  private final OutboxService outbox;
  private final PreviewService previews;
  private final Rendering render;

  public ReceiverPage(Services services, Rendering render) {
    this.receivers = services.receivers();
    this.outbox = services.outbox();
    this.previews = services.previews();
    this.render = render;
  }

  /// An undelivered notification.
  ///
  /// @param id identifies the outbox entry in forms
  record OutboxRow(
      String id,
      String place,
      String state,
      String group,
      Ago since,
      boolean isRetried,
      int attempts,
      String cause) {}

  record Choice(String key, String text, boolean chosen) {}

  /// A template and its output.
  record TemplatePreview(
      String template, boolean html, List<Choice> groups, String text, String problem) {
    boolean hasGroups() {
      return !groups.isEmpty();
    }
  }

  record Model(
      String name,
      List<StatusPages.IntegrationRow> integrations,
      List<StepRow> steps,
      Trial trial,
      List<OutboxRow> outbox,
      boolean hasOutbox,
      int undelivered,
      boolean hasMore,
      boolean testable,
      TemplatePreview preview,
      Optional<MessagesView> messages) {
    String href() {
      return Link.to("receiver").with("name", name).toString();
    }

    boolean hasSteps() {
      return !steps.isEmpty();
    }

    boolean hasIntegrations() {
      return !integrations.isEmpty();
    }
  }

  /// The alert and the time for which the steps are listed, as they were entered.
  record Trial(boolean isOffered, String labels, String at, String problem) {
    boolean isChosen() {
      return problem.isEmpty() && !(labels + at).isEmpty();
    }
  }

  record StepRow(StepsResponse.Step step) {
    String href() {
      return Link.to("receiver").with("name", step.receiver()).toString();
    }

    String types() {
      return step.integrations().isEmpty()
          ? "no integration"
          : String.join(", ", step.integrations());
    }
  }

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    return respond(new Form(uri.getQueryParameters(), false), uri, headers);
  }

  /// Sends a test, retries or discards an outbox entry, or renders a template.
  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  public Response change(
      MultivaluedMap<String, String> fields, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    var form = new Form(fields, true);
    String notice =
        switch (form.field("do")) {
          case "test" ->
              testResults(receivers.test(RequestScope.current(), form.name()).orElse(List.of()));
          case "retry" -> decide(form, OutboxEntry.State.ASKED, "Retrying");
          case "drop" -> decide(form, OutboxEntry.State.DROPPED, "Discarded");
          default -> "";
        };
    return notice.isEmpty()
        ? respond(form, uri, headers)
        : Notice.done(uri, Link.to("receiver").with("name", form.name()).toString(), notice);
  }

  /// The fields of a request.
  ///
  /// @param posted false for a query string, which must not trigger actions because links can come
  ///   from anywhere
  private record Form(MultivaluedMap<String, String> fields, boolean posted) {
    private String field(String name) {
      String value = fields.getFirst(name);
      return value == null ? "" : value;
    }

    private String name() {
      return field("name");
    }
  }

  /// A notice has little room, so failures come first, and equal results share a line.
  private static String testResults(List<Tested> tests) {
    var places = new LinkedHashMap<String, StringJoiner>();
    tests.stream()
        .sorted(Comparator.comparing(test -> test.delivery() instanceof Delivered))
        .forEach(test ->
            places
                .computeIfAbsent(testResult(test), _ -> new StringJoiner(", "))
                .add(test.place().toString()));
    return places.entrySet().stream()
        .map(each -> "Test message to " + each.getValue() + ": " + each.getKey())
        .collect(Collectors.joining("\n"));
  }

  private static String testResult(Tested test) {
    return switch (test.delivery()) {
      case Delivered delivered -> "delivered " + delivered.reply();
      case Retryable(_, _, String cause, _) -> "failed " + cause;
      case Refused(var _, String cause) -> "refused " + cause;
    };
  }

  /// Applies to the entry that the form names, or to all of the receiver.
  private String decide(Form form, OutboxEntry.State as, String verb) throws InterruptedException {
    List<LogKey> chosen =
        outboxEntries(form.name()).stream()
            .map(Outbox.Entry::key)
            .filter(key ->
                form.field("all").equals("true") || key.toString().equals(form.field("letter")))
            .toList();
    int count = outbox.decide(RequestScope.current(), chosen, as);
    return count == 0
        ? "Nothing was changed: it had been delivered or discarded already."
        : verb + " " + Phrases.count(count, "notification") + " to " + form.name() + ".";
  }

  private List<Outbox.Entry> outboxEntries(String receiver) throws InterruptedException {
    return outbox.entries(RequestScope.current()).stream()
        .filter(entry -> entry.key().receiver().equals(receiver))
        .toList();
  }

  private Response respond(Form form, UriInfo uri, HttpHeaders headers)
      throws InterruptedException {
    String name = form.name();
    if (receivers.monitored(RequestScope.current()).stream()
        .noneMatch(each -> each.name().equals(name))) {
      return render.error(
          404, "Receivers", "No such receiver", Phrases.missing("receiver " + name), uri, headers);
    }
    Instant now = receivers.now();
    List<Outbox.Entry> entries = outboxEntries(name);
    List<OutboxRow> rows =
        entries.stream().limit(MAX_ENTRIES).map(each -> outboxRow(each, now)).toList();
    List<String> groups = previews.groups(RequestScope.current(), name);
    // Like any output of a template, a preview can show the text of template files.
    Optional<MessagesView> messages =
        Rendering.mayEdit() && !Rendering.isLive(headers)
            ? MessagesView.of(previews, name, groups, form.field("alerts"))
            : Optional.empty();
    Labels alert = Labels.EMPTY;
    Instant at = now;
    String problem = "";
    try {
      alert =
          ReceiverSteps.labels(
              Splitter.on(',').trimResults().omitEmptyStrings().splitToList(form.field("labels")));
      at = form.field("at").isEmpty() ? now : OffsetDateTime.parse(form.field("at")).toInstant();
    } catch (IllegalArgumentException e) {
      problem = String.valueOf(e.getMessage());
    } catch (DateTimeParseException _) {
      problem = "expected a time such as 2027-03-22T09:00Z";
    }
    boolean hasSteps =
        !receivers.reach().steps(name).isEmpty() && receivers.owns(RequestScope.current(), name);
    var model =
        new Model(
            name,
            receivers.health(RequestScope.current()).stream()
                .filter(line -> line.place().receiver().equals(name))
                .map(line -> StatusPages.integrationRow(line, now))
                .toList(),
            ReceiverSteps.of(receivers, name, alert, at).stream().map(StepRow::new).toList(),
            new Trial(hasSteps, form.field("labels"), form.field("at"), problem),
            rows,
            !rows.isEmpty(),
            entries.size(),
            entries.size() > MAX_ENTRIES,
            receivers.owns(RequestScope.current(), name),
            preview(form, groups),
            messages);
    Response page =
        render.answer(
            new Page("receiver", "Receiver " + name, "Receivers", 3, model), uri, headers);
    return messages.filter(MessagesView::hasMail).isPresent() ? Rendering.framingMail(page) : page;
  }

  private static OutboxRow outboxRow(Outbox.Entry entry, Instant now) {
    OutboxEntry outboxEntry = entry.outboxEntry();
    return new OutboxRow(
        entry.key().toString(),
        entry.key().integration() + "[" + entry.key().index() + "]",
        outboxEntry.state().word(),
        RouteText.group(entry.key().group()),
        Ago.of(outboxEntry.since(), now),
        outboxEntry.state() == OutboxEntry.State.ASKED,
        outboxEntry.attempts(),
        outboxEntry.cause());
  }

  private TemplatePreview preview(Form form, List<String> keys) throws InterruptedException {
    String template = form.field("template");
    String group = form.field("group");
    boolean html = form.field("type").equals("html");
    List<Choice> groups =
        keys.stream().map(key -> new Choice(key, RouteText.group(key), key.equals(group))).toList();
    boolean renders = form.posted() && form.field("do").equals("render");
    if (template.isEmpty() || group.isEmpty() || !renders) {
      return new TemplatePreview(template, html, groups, "", "");
    }
    try {
      return previews
          .render(RequestScope.current(), group, template, html)
          .map(text -> new TemplatePreview(template, html, groups, text, ""))
          .orElseGet(() ->
              new TemplatePreview(
                  template, html, groups, "", "This alert group no longer exists."));
    } catch (WordingException e) {
      return new TemplatePreview(template, html, groups, "", String.valueOf(e.getMessage()));
    }
  }
}
