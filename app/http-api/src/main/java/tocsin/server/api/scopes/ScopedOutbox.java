package tocsin.server.api.scopes;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import tocsin.integration.WordingException;
import tocsin.nflog.LogKey;
import tocsin.notify.Destination;
import tocsin.notify.Receiver;
import tocsin.oncall.ReceiverGraph;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;
import tocsin.server.api.tocsin.OutboxService;
import tocsin.server.http.RequestScope;
import tocsin.server.member.services.TeamRouting;
import tocsin.server.member.services.VisibleRouting;
import tocsin.template.TemplateData;

/// Confines the outbox, receiver health, test notifications and template previews. A group that can
/// hold the alerts of several teams is visible to none of them.
public record ScopedOutbox(OutboxService all, TeamRouting routing) implements OutboxService {
  private Optional<VisibleRouting> visible() {
    return RequestScope.current().map(routing::visibleTo);
  }

  private <T> List<T> keep(List<T> items, BiPredicate<VisibleRouting, T> test) {
    return visible()
        .map(visible -> items.stream().filter(item -> test.test(visible, item)).toList())
        .orElse(items);
  }

  private boolean allows(Predicate<VisibleRouting> test) {
    return visible().map(test::test).orElse(true);
  }

  private static boolean isVisible(VisibleRouting visible, LogKey entry) {
    return visible.monitors(entry.receiver()) && visible.confinesGroup(entry.group());
  }

  @Override
  public Instant now() {
    return all.now();
  }

  @Override
  public List<Outbox.Entry> outboxEntries() throws InterruptedException {
    return keep(all.outboxEntries(), (visible, entry) -> isVisible(visible, entry.key()));
  }

  @Override
  public int decide(List<LogKey> outboxEntries, OutboxEntry.State as) throws InterruptedException {
    return all.decide(keep(outboxEntries, ScopedOutbox::isVisible), as);
  }

  @Override
  public List<Receiver> receivers() {
    return keep(all.receivers(), (visible, each) -> visible.monitors(each.name()));
  }

  @Override
  public ReceiverGraph reach() {
    return all.reach();
  }

  @Override
  public List<String> receiverNames() {
    return keep(all.receiverNames(), VisibleRouting::lists);
  }

  @Override
  public List<Destination> destinations() throws InterruptedException {
    return keep(all.destinations(), (visible, each) -> visible.monitors(each.place().receiver()));
  }

  @Override
  public boolean isTestable(String receiver) {
    return allows(visible -> visible.owns(receiver));
  }

  @Override
  public Optional<List<OutboxService.Tested>> test(String receiver) throws InterruptedException {
    if (isTestable(receiver)) {
      return all.test(receiver);
    }
    if (allows(visible -> visible.lists(receiver))) {
      throw RequestScope.refusal("this receiver belongs to the server's configuration");
    }
    return Optional.empty();
  }

  @Override
  public Optional<TemplateData.Facts> facts(String groupKey) throws InterruptedException {
    return allows(visible -> visible.previewsGroup(groupKey))
        ? all.facts(groupKey)
        : Optional.empty();
  }

  @Override
  public List<String> groups(String receiver) throws InterruptedException {
    return allows(visible -> visible.monitors(receiver))
        ? keep(all.groups(receiver), VisibleRouting::previewsGroup)
        : List.of();
  }

  @Override
  public Optional<String> render(String groupKey, String template, boolean html)
      throws InterruptedException, WordingException {
    return allows(visible -> visible.previewsGroup(groupKey))
        ? all.render(groupKey, template, html)
        : Optional.empty();
  }

  @Override
  public List<String> currentGroups() throws InterruptedException {
    return keep(all.currentGroups(), VisibleRouting::previewsGroup);
  }

  @Override
  public List<Previewed> preview(String receiver, String groupKey) throws InterruptedException {
    return allows(visible ->
        visible.owns(receiver) && (groupKey.isEmpty() || visible.previewsGroup(groupKey)))
        ? all.preview(receiver, groupKey)
        : List.of();
  }
}
