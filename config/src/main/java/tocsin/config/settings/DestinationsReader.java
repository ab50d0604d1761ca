package tocsin.config.settings;

import java.util.ArrayList;
import java.util.List;
import tocsin.http.Cidr;
import tocsin.http.Destinations;
import tocsin.yaml.Fields;

/// Reads `destinations`, the addresses that notifications may be sent to. `allow` overrides both
/// `deny` and the default denials.
final class DestinationsReader {
  private DestinationsReader() {}

  static Destinations read(Fields top) {
    return top.fields("destinations")
        .map(DestinationsReader::destinations)
        .orElse(Destinations.DEFAULT);
  }

  private static Destinations destinations(Fields fields) {
    List<Cidr> allow = blocks(fields, "allow");
    var deny = new ArrayList<>(blocks(fields, "deny"));
    for (Cidr denied : deny) {
      if (allow.stream().anyMatch(block -> block.includes(denied))) {
        fields.withoutEffect("allow overrides its entry " + denied, "deny");
      }
    }
    if (fields.bool("deny_defaults").orElse(true)) {
      deny.addAll(Destinations.DEFAULT.deny());
    }
    if (fields.bool("only_allowed").orElse(false)) {
      deny.add(Cidr.parse("0.0.0.0/0"));
      deny.add(Cidr.parse("::/0"));
    }
    fields.done("destinations");
    return new Destinations(allow, deny);
  }

  private static List<Cidr> blocks(Fields fields, String key) {
    var blocks = new ArrayList<Cidr>();
    for (String text : fields.texts(key)) {
      try {
        blocks.add(Cidr.parse(text));
      } catch (IllegalArgumentException e) {
        fields.problem(key, String.valueOf(e.getMessage()));
      }
    }
    return blocks;
  }
}
