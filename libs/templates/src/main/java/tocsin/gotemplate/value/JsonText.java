package tocsin.gotemplate.value;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import tocsin.json.GoJson;

/// Encodes values as Go's `json.Marshal` does: compact, with sorted keys and HTML characters
/// escaped.
public final class JsonText {
  private static final int MAX_DEPTH = 100;
  private static final int MAX_CHARS = 8 << 20;

  private final StringWriter out;
  private final JsonGenerator json;

  private JsonText(StringWriter out, JsonGenerator json) {
    this.out = out;
    this.json = json;
  }

  /// The JSON of a value.
  public static String of(Value value) throws FunctionException {
    var out = new StringWriter();
    try (JsonGenerator json = GoJson.MARSHAL.generator(out)) {
      new JsonText(out, json).write(value, 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return replaceInvalidBytes(out.toString());
  }

  private void write(Value value, int depth) throws FunctionException, IOException {
    if (depth > MAX_DEPTH || out.getBuffer().length() + json.getOutputBuffered() > MAX_CHARS) {
      throw new FunctionException("json: value is too large");
    }
    switch (value) {
      case Value.Nothing _ -> json.writeNull();
      case Value.Boxed(Value inner) -> write(inner, depth);
      case Value.Bool(boolean truth) -> json.writeBoolean(truth);
      case Value.Int(long number, GoType type) ->
          json.writeNumber(
              type.name().startsWith("uint")
                  ? Long.toUnsignedString(number)
                  : Long.toString(number));
      case Value.Real(double number) -> number(number);
      case Value.Complex _ -> throw new FunctionException("json: unsupported type: complex128");
      case Value.Str(String text, _) -> json.writeString(text);
      case Value.Seq(List<Value> items, _) -> {
        json.writeStartArray();
        for (Value item : items) {
          write(item, depth + 1);
        }
        json.writeEndArray();
      }
      case Value.Dict dict ->
          object(Arrays.asList(dict.keys()), Arrays.asList(dict.values()), depth);
      case Value.Struct struct -> object(struct.struct().jsonNames(), struct.fields(), depth);
      case Value.Time(ZonedDateTime at) -> json.writeString(Times.rfc3339(at));
    }
  }

  private void object(List<String> names, List<Value> values, int depth)
      throws FunctionException, IOException {
    json.writeStartObject();
    for (int i = 0; i < names.size(); i++) {
      json.writeFieldName(names.get(i));
      write(values.get(i), depth + 1);
    }
    json.writeEndObject();
  }

  private void number(double number) throws FunctionException, IOException {
    if (Double.isNaN(number) || Double.isInfinite(number)) {
      throw new FunctionException(
          "json: unsupported value: " + Floats.format(number, 'g', Floats.SHORTEST));
    }
    double size = Math.abs(number);
    boolean exponent = size != 0 && (size < 1e-6 || size >= 1e21);
    String text = Floats.format(number, exponent ? 'e' : 'f', Floats.SHORTEST);
    json.writeNumber(exponent ? text.replaceFirst("e-0(\\d)$", "e-$1") : text);
  }

  /// Template strings can hold bytes that are not UTF-8 (see [Bytes]). Go escapes each as U+FFFD.
  private static String replaceInvalidBytes(String text) {
    var replaced = new StringBuilder();
    int from = 0;
    for (int i = 0; i < text.length(); i++) {
      if (Bytes.isEscape(text, i)) {
        replaced.append(text, from, i).append("\\ufffd");
        from = i + 1;
      }
    }
    return from == 0 ? text : replaced.append(text, from, text.length()).toString();
  }
}
