package tocsin.server.cli.kubernetes;

import java.io.OutputStream;
import java.util.regex.Pattern;

/// Reads the types of a watch's events, one on each line. The API writes the type first.
final class WatchEvents extends OutputStream {
  private static final int PREFIX_LENGTH = 32;
  private static final Pattern ERROR = Pattern.compile("\\{\\s*\"type\"\\s*:\\s*\"ERROR\"");

  private final Runnable changed;
  private final StringBuilder prefix = new StringBuilder();
  private volatile boolean failed;

  WatchEvents(Runnable changed) {
    this.changed = changed;
  }

  @Override
  public void write(int data) {
    if (data != '\n') {
      if (prefix.length() < PREFIX_LENGTH) {
        prefix.append((char) (data & 0xff));
      }
      return;
    }
    if (ERROR.matcher(prefix).lookingAt()) {
      failed = true;
    } else if (!prefix.isEmpty()) {
      changed.run();
    }
    prefix.setLength(0);
  }

  boolean hasFailed() {
    return failed;
  }
}
