package tocsin.server.api.tocsin;

import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tocsin.nflog.LogKey;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.OutboxService;
import tocsin.server.responses.OutboxCountResponse;
import tocsin.server.responses.OutboxEntryResponse;

/// Lists, retries and discards the cluster's undelivered notifications.
@Path("/api/tocsin/v1/outbox")
@Scoped(Scoping.CONFINED)
public final class OutboxResource {
  private static final int ID_DIGITS = 16;

  private final OutboxService outbox;

  public OutboxResource(OutboxService outbox) {
    this.outbox = outbox;
  }

  /// The entries, oldest first.
  @GET
  public Response list(
      @QueryParam("state") @Nullable String state,
      @QueryParam("receiver") @Nullable String receiver)
      throws InterruptedException {
    List<Outbox.Entry> outboxEntries = chosen(state, receiver);
    return JsonAnswer.of(Lists.transform(outboxEntries, OutboxResource::response));
  }

  private List<Outbox.Entry> chosen(@Nullable String state, @Nullable String receiver)
      throws InterruptedException {
    if (state != null && !state.equals("pending") && !state.equals("dead")) {
      throw JsonAnswer.refused(400, "state: expected pending or dead, got \"" + state + "\"");
    }
    Predicate<Outbox.Entry> wanted =
        entry ->
            (state == null || entry.outboxEntry().state().word().equals(state))
                && (receiver == null || entry.key().receiver().equals(receiver));
    return outbox.entries(RequestScope.current()).stream().filter(wanted).toList();
  }

  /// One entry.
  @GET
  @Path("{id}")
  public Response one(@PathParam("id") String id) throws InterruptedException {
    List<Outbox.Entry> found = byId(id);
    return JsonAnswer.of(response(found.getFirst()));
  }

  private List<Outbox.Entry> byId(String id) throws InterruptedException {
    List<Outbox.Entry> found =
        outbox.entries(RequestScope.current()).stream()
            .filter(entry -> id(entry.key()).equals(id))
            .toList();
    if (found.isEmpty()) {
      throw JsonAnswer.refused(404, "no undelivered notification has the ID \"" + id + "\"");
    }
    return found;
  }

  /// Retries an entry now, with a new deadline.
  @POST
  @Path("{id}/retry")
  public Response retry(@PathParam("id") String id) throws InterruptedException {
    return decided(byId(id), OutboxEntry.State.ASKED);
  }

  /// Discards an entry. Its group notifies again when it changes.
  @DELETE
  @Path("{id}")
  public Response drop(@PathParam("id") String id) throws InterruptedException {
    return decided(byId(id), OutboxEntry.State.DROPPED);
  }

  /// Retries the entries with a state, a receiver or both.
  @POST
  @Path("retry")
  public Response retryMany(
      @QueryParam("state") @Nullable String state,
      @QueryParam("receiver") @Nullable String receiver)
      throws InterruptedException {
    return decided(chosen(state, receiver), OutboxEntry.State.ASKED);
  }

  /// Discards the entries with a state, a receiver or both.
  @DELETE
  public Response dropMany(
      @QueryParam("state") @Nullable String state,
      @QueryParam("receiver") @Nullable String receiver)
      throws InterruptedException {
    if (state == null && receiver == null) {
      throw JsonAnswer.refused(400, "expected a state or a receiver");
    }
    return decided(chosen(state, receiver), OutboxEntry.State.DROPPED);
  }

  private Response decided(List<Outbox.Entry> outboxEntries, OutboxEntry.State as)
      throws InterruptedException {
    int done =
        outbox.decide(
            RequestScope.current(), outboxEntries.stream().map(Outbox.Entry::key).toList(), as);
    return JsonAnswer.of(new OutboxCountResponse(done));
  }

  /// The ID of an entry: a prefix of its key's hash, so the same on all members.
  private static String id(LogKey key) {
    return Hashing.sha256()
        .hashString(key.toString(), StandardCharsets.UTF_8)
        .toString()
        .substring(0, ID_DIGITS);
  }

  private static OutboxEntryResponse response(Outbox.Entry entry) {
    LogKey key = entry.key();
    OutboxEntry outboxEntry = entry.outboxEntry();
    return new OutboxEntryResponse(
        id(key),
        outboxEntry.state().word(),
        key.receiver(),
        key.integration(),
        key.index(),
        key.group(),
        outboxEntry.since(),
        outboxEntry.lastAt(),
        outboxEntry.attempts(),
        outboxEntry.firing().size(),
        outboxEntry.resolved().size(),
        outboxEntry.reason(),
        outboxEntry.cause());
  }
}
