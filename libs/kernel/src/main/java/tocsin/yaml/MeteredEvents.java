package tocsin.yaml;

import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.parser.Parser;
import tocsin.metering.RequestMemory;

/// Charges the nodes that the YAML library builds from a parser's events.
record MeteredEvents(Parser events) implements Parser {
  /// A node, with its text and its two positions.
  private static final int NODE_BYTES = 240;

  @Override
  public boolean checkEvent(Event.ID choice) {
    return events.checkEvent(choice);
  }

  @Override
  public Event peekEvent() {
    return events.peekEvent();
  }

  @Override
  public boolean hasNext() {
    return events.hasNext();
  }

  @Override
  public Event next() {
    Event event = events.next();
    RequestMemory.charge(event instanceof CollectionEndEvent ? 0 : NODE_BYTES);
    return event;
  }
}
