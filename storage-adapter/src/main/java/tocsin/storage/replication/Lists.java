package tocsin.storage.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;

/// Encodes a list as its length, followed by its elements.
final class Lists {
  private Lists() {}

  /// Decodes one element.
  interface Reader<T> {
    T read(ByteIn in) throws CorruptDataException;
  }

  static <T> List<T> read(ByteIn in, Reader<T> element) throws CorruptDataException {
    var list = new ArrayList<T>();
    for (int left = in.count(1); left > 0; left--) {
      list.add(element.read(in));
    }
    return list;
  }

  static <T> void write(ByteOut out, List<T> list, BiConsumer<T, ByteOut> element) {
    out.uvarint(list.size());
    list.forEach(each -> element.accept(each, out));
  }

  static void writeTexts(ByteOut out, List<String> texts) {
    write(out, texts, (text, _) -> out.text(text));
  }
}
