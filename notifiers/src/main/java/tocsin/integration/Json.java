package tocsin.integration;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Converts between JSON and trees of maps, lists and scalars. Output matches Go's encoder: one
/// line, with HTML characters escaped.
public final class Json {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder(new JsonFactoryBuilder().characterEscapes(new HtmlEscapes()).build())
          .addModule(
              new SimpleModule()
                  .addSerializer(Double.class, new GoDouble())
                  .addDeserializer(Number.class, new WideNumber()))
          // Any other object is refused, so that none of its fields can leak into a
          // payload.
          .visibility(PropertyAccessor.ALL, Visibility.NONE)
          .disable(SerializationFeature.WRAP_EXCEPTIONS)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();
  private static final double SMALLEST_PLAIN = 1e-6;
  private static final double LARGEST_PLAIN = 1e21;

  private Json() {}

  /// Encodes a tree, with a trailing line feed.
  public static byte[] encode(@Nullable Object tree) {
    try {
      return Bytes.concat(MAPPER.writeValueAsBytes(tree), new byte[] {'\n'});
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e.getOriginalMessage(), e);
    }
  }

  /// Parses JSON; empty if it is invalid.
  public static Optional<Object> decode(String text) {
    try {
      return Optional.ofNullable(MAPPER.readValue(text, Object.class));
    } catch (JsonProcessingException _) {
      return Optional.empty();
    }
  }

  /// Parses a JSON object; empty for any other input.
  public static Map<String, Object> object(String text) {
    return decode(text).map(Json::object).orElse(Map.of());
  }

  /// Casts a tree to an object; empty for any other value.
  @SuppressWarnings("unchecked") // parsed objects have string keys
  public static Map<String, Object> object(@Nullable Object tree) {
    return tree instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of();
  }

  /// A string field; empty if it is absent or has another type.
  public static String text(Map<String, Object> object, String key) {
    return object.get(key) instanceof String text ? text : "";
  }

  /// Formats like Go, with an exponent only below 1e-6 and from 1e21.
  private static final class GoDouble extends JsonSerializer<Double> {
    @Override
    public void serialize(Double number, JsonGenerator json, SerializerProvider unused)
        throws IOException {
      if (!Double.isFinite(number)) {
        throw new IllegalArgumentException("JSON cannot represent " + number);
      }
      double size = Math.abs(number);
      BigDecimal decimal = BigDecimal.valueOf(number).stripTrailingZeros();
      boolean isPlain = size == 0 || (size >= SMALLEST_PLAIN && size < LARGEST_PLAIN);
      json.writeNumber(isPlain ? decimal.toPlainString() : decimal.toString().replace('E', 'e'));
    }
  }

  /// Reads every integer that fits as a `Long`. `USE_LONG_FOR_INTS` would reject a larger one.
  private static final class WideNumber extends JsonDeserializer<Number> {
    @Override
    public Number deserialize(JsonParser json, DeserializationContext unused) throws IOException {
      Number number = json.getNumberValue();
      return number instanceof Integer small ? Long.valueOf(small) : number;
    }
  }
}
