package tocsin.storage.replication;

import java.util.List;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;

/// A deletion that every member must apply. Both ends of the range are included.
record DeleteRequest(long id, List<Matcher> matchers, long from, long to) {
  static DeleteRequest read(ByteIn in) throws CorruptDataException {
    return new DeleteRequest(
        in.u64(), Lists.read(in, DeleteRequest::readMatcher), in.varint(), in.varint());
  }

  private static Matcher readMatcher(ByteIn in) throws CorruptDataException {
    try {
      return Matcher.promql(MatchType.valueOf(in.text()), in.text(), in.text());
    } catch (IllegalArgumentException e) {
      throw new CorruptDataException("invalid matcher in a deletion", e);
    }
  }

  void write(ByteOut out) {
    Lists.write(
        out.u64(id),
        matchers,
        (matcher, _) -> out.text(matcher.type().name()).text(matcher.name()).text(matcher.value()));
    out.varint(from).varint(to);
  }
}
