package tocsin.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import tocsin.integration.AlertReference;
import tocsin.integration.Urls;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.notify.SendContext;
import tocsin.notify.SendRequest;

/// Makes the fullest [Message] that fits a provider's [Room].
///
/// Labels give way first, and then the least severe alerts. Only if the worst alert is still too
/// large on its own are its texts shortened, and its long links left out.
final class Composer {
  /// A message with more firing alerts belongs to a storm, and has no trend.
  static final int STORM = 20;

  private static final int MAX_TRENDS = 3;

  /// With texts of this length, one alert fits every provider.
  private static final int MIN_TEXT = 64;

  private final Notification notification;
  private final SendContext context;
  private final String externalUrl;
  private final Room room;
  private final List<Entry> entries;
  private final AlertList list;
  private final String headline;
  private final List<Link> links;

  Composer(SendRequest request, String externalUrl, Room room) {
    this.notification = request.notification();
    this.context = request.context();
    this.externalUrl = externalUrl;
    this.room = room;
    entries = Entry.of(request);
    list = new AlertList(entries, room, notification.now(), externalUrl);
    headline = Headline.of(entries);
    links = links();
  }

  /// The whole message. Blocks while it waits for the trends.
  Message compose(Trends source) throws InterruptedException {
    Map<Fingerprint, Trend> trends = trends(source);
    int all = list.candidates().size();
    Message whole = message(new Extent(all, true, room.maxText()), trends);
    if (room.fits().test(whole)) {
      return whole;
    }
    return largest(1, all, alerts -> message(new Extent(alerts, false, room.maxText()), trends))
        .orElseGet(() -> shortened(text -> message(new Extent(1, false, text), trends)));
  }

  /// The headline and the links, for a message whose text the user writes.
  Message frame() {
    return shortened(text -> message(List.of(), new Extent(0, false, text)));
  }

  private Message shortened(IntFunction<Message> byTextLength) {
    return largest(MIN_TEXT, room.maxText(), byTextLength)
        .orElseGet(() -> byTextLength.apply(MIN_TEXT));
  }

  /// The message of the largest size that fits, found by bisection.
  private Optional<Message> largest(int min, int max, IntFunction<Message> bySize) {
    Optional<Message> best = Optional.empty();
    int low = min;
    int high = max;
    for (int size = max; low <= high; size = (low + high) / 2) {
      Message message = bySize.apply(size);
      if (room.fits().test(message)) {
        best = Optional.of(message);
        low = size + 1;
      } else {
        high = size - 1;
      }
    }
    return best;
  }

  private Map<Fingerprint, Trend> trends(Trends source) throws InterruptedException {
    long firing = entries.stream().filter(each -> !each.isResolved()).count();
    if (firing == 0 || firing > STORM) {
      return Map.of();
    }
    return source.of(
        list.candidates().stream().limit(Math.min(firing, MAX_TRENDS)).map(Entry::alert).toList());
  }

  private Message message(Extent extent, Map<Fingerprint, Trend> trends) {
    var blocks = new ArrayList<>(list.blocks(extent, trends));
    Labels first = entries.getFirst().alert().annotations();
    Stream.of(
            first.find(Notification.RESPONDERS),
            first.find(Notification.NOTE).map("Note by "::concat))
        .flatMap(Optional::stream)
        .forEach(
            text -> blocks.add(new Block(Block.Style.TEXT, Lines.one(text, extent.maxText()))));
    count("Still firing, but muted or routed elsewhere", context.firingElsewhere())
        .ifPresent(blocks::add);
    count("Also firing, but refused or sent separately", context.withheld()).ifPresent(blocks::add);
    return message(blocks, extent);
  }

  private static Optional<Block> count(String what, int alerts) {
    String text = what + ": " + alerts + (alerts == 1 ? " alert" : " alerts");
    return alerts == 0 ? Optional.empty() : Optional.of(new Block(Block.Style.TEXT, text));
  }

  private Message message(List<Block> blocks, Extent extent) {
    return new Message(headline, entries.getFirst().tone(), blocks, extent.links(links));
  }

  private List<Link> links() {
    var all = new ArrayList<>(list.sharedLinks());
    if (entries.size() == 1) {
      list.details(entries.getFirst()).ifPresent(all::add);
    }
    String source = entries.getFirst().alert().generatorUrl();
    if (entries.stream().allMatch(each -> each.alert().generatorUrl().equals(source))) {
      Link.of("Source", source).ifPresent(all::add);
    }
    if (entries.size() > 1 && notification.isFiring()) {
      String filter = Urls.segment(notification.groupLabels().toString());
      Link.of("All alerts", externalUrl + "/#/alerts?filter=" + filter).ifPresent(all::add);
    }
    AlertReference.of(notification)
        .ifPresent(firing -> {
          Link.of("Acknowledge", firing.acknowledgeUrl(externalUrl)).ifPresent(all::add);
          Link.of("Silence", firing.silenceUrl(externalUrl)).ifPresent(all::add);
        });
    return all;
  }
}
