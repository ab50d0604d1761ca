package tocsin.server.cli.configs;

import java.util.Comparator;
import tocsin.server.cli.output.TerminalStream;

/// Names a rule group within one tenant.
record GroupName(String namespace, String group) implements Comparable<GroupName> {
  @Override
  public int compareTo(GroupName other) {
    return Comparator.comparing(GroupName::namespace)
        .thenComparing(GroupName::group)
        .compare(this, other);
  }

  @Override
  public String toString() {
    return TerminalStream.oneLine(namespace + "/" + group);
  }
}
