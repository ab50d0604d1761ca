package tocsin.integration;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Converts between JSON and trees of maps, lists and scalars. Output matches Go's encoder: one
/// line, with HTML characters escaped.
public final class Json {
    private static final JsonFactory FACTORY = new JsonFactory();
    private static final double SMALLEST_PLAIN = 1e-6;
    private static final double LARGEST_PLAIN = 1e21;

    private Json() {}

    /// Encodes a tree, with a trailing line feed.
    public static byte[] encode(@Nullable Object tree) {
        var bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = FACTORY.createGenerator(bytes)) {
            json.setCharacterEscapes(new HtmlEscapes());
            write(json, tree);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        bytes.write('\n');
        return bytes.toByteArray();
    }

    private static void write(JsonGenerator json, @Nullable Object value) throws IOException {
        switch (value) {
            case null -> json.writeNull();
            case String text -> json.writeString(text);
            case Boolean flag -> json.writeBoolean(flag);
            case Integer number -> json.writeNumber(number);
            case Long number -> json.writeNumber(number);
            case BigInteger number -> json.writeNumber(number);
            case Double number -> json.writeNumber(plain(number));
            case Map<?, ?> map -> {
                json.writeStartObject();
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    json.writeFieldName(String.valueOf(entry.getKey()));
                    write(json, entry.getValue());
                }
                json.writeEndObject();
            }
            case List<?> list -> {
                json.writeStartArray();
                for (Object item : list) {
                    write(json, item);
                }
                json.writeEndArray();
            }
            case RawJson(String text) -> json.writeRawValue(text);
            default ->
                    throw new IllegalArgumentException(
                            "unsupported JSON type: " + value.getClass());
        }
    }

    /// Encoded JSON that is inserted unchanged.
    public record RawJson(String text) {}

    /// Formats like Go, with an exponent only below 1e-6 and from 1e21.
    private static String plain(double number) {
        if (!Double.isFinite(number)) {
            throw new IllegalArgumentException("JSON cannot represent " + number);
        }
        double size = Math.abs(number);
        if (number == 0) {
            return "0";
        }
        var decimal = new BigDecimal(Double.toString(number)).stripTrailingZeros();
        if (size >= SMALLEST_PLAIN && size < LARGEST_PLAIN) {
            return decimal.toPlainString();
        }
        String digits = decimal.unscaledValue().toString();
        int sign = digits.startsWith("-") ? 1 : 0;
        int exponent = decimal.precision() - decimal.scale() - 1;
        String rest = digits.substring(sign + 1);
        return digits.substring(0, sign + 1)
                + (rest.isEmpty() ? "" : "." + rest)
                + "e"
                + (exponent < 0 ? "-" : "+")
                + Math.abs(exponent);
    }

    /// Parses JSON; empty if it is invalid.
    public static Optional<Object> decode(String text) {
        try (JsonParser json = FACTORY.createParser(text)) {
            if (json.nextToken() == null) {
                return Optional.empty();
            }
            Object tree = read(json);
            return json.nextToken() == null ? Optional.ofNullable(tree) : Optional.empty();
        } catch (IOException e) {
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

    private static @Nullable Object read(JsonParser json) throws IOException {
        return switch (json.currentToken()) {
            case START_OBJECT -> {
                Map<String, @Nullable Object> map = new LinkedHashMap<>();
                while (json.nextToken() == JsonToken.FIELD_NAME) {
                    String name = json.currentName();
                    json.nextToken();
                    map.put(name, read(json));
                }
                yield map;
            }
            case START_ARRAY -> {
                List<@Nullable Object> list = new ArrayList<>();
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    list.add(read(json));
                }
                yield list;
            }
            case VALUE_STRING -> json.getText();
            case VALUE_NUMBER_INT -> {
                Number number = json.getNumberValue();
                yield number instanceof BigInteger ? number : (Object) number.longValue();
            }
            case VALUE_NUMBER_FLOAT -> json.getDoubleValue();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            case null, default -> throw new IOException("unexpected end of JSON");
        };
    }
}
