package tocsin.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.CodingErrorAction;
import org.jspecify.annotations.Nullable;

/// Creates Jackson generators that escape strings as Go programs do. The variants differ only in
/// which ASCII characters get a Unicode escape; all escape U+2028 and U+2029.
public final class GoJson {
  /// `json.Marshal`, as used by templates.
  public static final GoJson MARSHAL = new GoJson("<>&");

  /// Alertmanager's API, which does not escape HTML.
  public static final GoJson ALERTMANAGER = new GoJson("");

  /// Prometheus's API, which has no short escapes for backspace and form feed.
  public static final GoJson PROMETHEUS = new GoJson("<>&\b\f");

  /// Label sets in Prometheus's API, where HTML is not escaped.
  public static final GoJson PROMETHEUS_LABELS = new GoJson("\b\f");

  private static final JsonFactory FACTORY =
      new JsonFactoryBuilder()
          .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
          .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
          // Callers limit their own depth, and a PromQL syntax tree can exceed the
          // default.
          .streamWriteConstraints(
              StreamWriteConstraints.builder().maxNestingDepth(Integer.MAX_VALUE).build())
          // The default pool is per thread, which is useless on virtual threads.
          .recyclerPool(JsonRecyclerPools.sharedBoundedPool())
          .build();

  private final Escapes escapes;

  private GoJson(String escaped) {
    escapes = new Escapes(escaped);
  }

  /// Writes JSON to a generator.
  @FunctionalInterface
  public interface Content {
    /// Writes one value.
    void write(JsonGenerator json) throws IOException;
  }

  /// A generator that writes characters. Closing it closes `out`.
  public JsonGenerator generator(Writer out) throws IOException {
    return FACTORY.createGenerator(out).setCharacterEscapes(escapes);
  }

  /// Switches a generator to this variant.
  public void applyTo(JsonGenerator json) {
    json.setCharacterEscapes(escapes);
  }

  /// Streams a value as UTF-8, with U+FFFD for lone surrogates. Does not flush or close `out`. If
  /// `content` fails, buffered output is discarded, so that a server can still send an error.
  public void write(OutputStream out, Content content) throws IOException {
    var encoder =
        UTF_8
            .newEncoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .replaceWith("\ufffd".getBytes(UTF_8));
    JsonGenerator json = generator(new OutputStreamWriter(new WriteOnly(out), encoder));
    content.write(json);
    json.close();
  }

  /// Passes on writes only. A flush would commit an HTTP response before its length is known.
  private static final class WriteOnly extends OutputStream {
    private final OutputStream out;

    WriteOnly(OutputStream out) {
      this.out = out;
    }

    @Override
    public void write(int octet) throws IOException {
      out.write(octet);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      out.write(bytes, from, length);
    }
  }

  private static final class Escapes extends CharacterEscapes {
    private static final long serialVersionUID = 1L;
    private static final SerializedString LINE_SEPARATOR = new SerializedString("\\u2028");
    private static final SerializedString PARAGRAPH_SEPARATOR = new SerializedString("\\u2029");

    private final int[] ascii = standardAsciiEscapesForJSON();

    Escapes(String escaped) {
      for (int i = 0; i < escaped.length(); i++) {
        ascii[escaped.charAt(i)] = ESCAPE_STANDARD;
      }
    }

    @Override
    public int[] getEscapeCodesForAscii() {
      return ascii;
    }

    @Override
    public @Nullable SerializableString getEscapeSequence(int c) {
      return switch (c) {
        case 0x2028 -> LINE_SEPARATOR;
        case 0x2029 -> PARAGRAPH_SEPARATOR;
        default -> null;
      };
    }
  }
}
