package tocsin.silence;

import java.util.ArrayList;
import java.util.List;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;

/// The stored form of a list of matchers.
final class MatcherCodec {
  private MatcherCodec() {}

  static void write(FieldWriter fields, List<Matcher> matchers) {
    fields.number(matchers.size());
    for (Matcher matcher : matchers) {
      fields.text(matcher.type().operator()).text(matcher.name()).text(matcher.value());
    }
  }

  static List<Matcher> read(FieldReader fields) {
    int count = fields.count(3);
    var matchers = new ArrayList<Matcher>(count);
    for (int i = 0; i < count; i++) {
      MatchType type = MatchType.of(fields.text());
      matchers.add(Matcher.of(type, fields.text(), fields.text()));
    }
    return matchers;
  }
}
