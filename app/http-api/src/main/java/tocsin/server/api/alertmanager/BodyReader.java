package tocsin.server.api.alertmanager;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tocsin.metering.RequestMemory;
import tocsin.server.http.BoundedInput;

/// A streaming reader for JSON request bodies. Keys are case-insensitive, unknown keys are skipped,
/// and `null` counts as absent. A value of the wrong type is an error.
final class BodyReader implements AutoCloseable {
  private static final JsonFactory JSON =
      JsonFactory.builder()
          // The default pool is per thread, and every request has a new virtual thread.
          .recyclerPool(JsonRecyclerPools.sharedBoundedPool())
          .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(100)
                  .maxStringLength(4 * 1024 * 1024)
                  .maxNameLength(64 * 1024)
                  .build())
          .build();
  static final long MAX_BYTES = 64L * 1024 * 1024;

  /// An alert or a matcher, without its text.
  private static final int ELEMENT_BYTES = 200;

  private final String name;
  private final JsonParser parser;
  private String[] pairs = new String[32];

  /// Creates a reader. Error messages refer to the body as `name`.
  BodyReader(String name, InputStream body) throws IOException {
    this.name = name;
    this.parser = JSON.createParser(new LenientUtf8(new BoundedInput(body, MAX_BYTES)));
  }

  /// Reads part of the body.
  @FunctionalInterface
  interface Part<T> {
    T read() throws IOException;
  }

  /// Reads the body with `part`, and rejects malformed JSON.
  <T> T all(Part<T> part) {
    try {
      if (parser.nextToken() == null) {
        throw required("");
      }
      T value = part.read();
      if (hasSecondDocument()) {
        throw malformed("invalid data after top-level value");
      }
      return value;
    } catch (JsonProcessingException e) {
      throw malformed(JsonErrors.message(e));
    } catch (BoundedInput.TooLong e) {
      throw ApiException.framework(413, 413, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw malformed(String.valueOf(e.getMessage()));
    }
  }

  /// Alertmanager ignores whatever follows the first value. So does this reader, unless that would
  /// silently drop a second batch or silence.
  private boolean hasSecondDocument() throws IOException {
    try {
      JsonToken next = parser.nextToken();
      return next != null && next.isStructStart();
    } catch (JsonProcessingException _) {
      return false;
    }
  }

  /// Reads the elements of a list.
  void list(String list, Part<?> element) throws IOException {
    if (parser.currentToken() == JsonToken.VALUE_NULL) {
      return;
    }
    expect(JsonToken.START_ARRAY, list);
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      RequestMemory.charge(ELEMENT_BYTES);
      element.read();
    }
  }

  /// Reads one field of an object.
  @FunctionalInterface
  interface Field {
    /// Reads the value of a lower-cased key, or returns false if the key is unknown.
    boolean read(String key) throws IOException;
  }

  /// Reads the fields of an object.
  void object(Field field) throws IOException {
    expect(JsonToken.START_OBJECT, "object");
    for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
      parser.nextToken();
      if (!field.read(lowerCase(key))) {
        parser.skipChildren();
      }
    }
  }

  private static String lowerCase(String key) {
    // These keys occur in every alert; constants save a copy and a hash for each.
    return switch (key) {
      case "labels", "annotations" -> key;
      case "startsAt" -> "startsat";
      case "endsAt" -> "endsat";
      case "generatorURL" -> "generatorurl";
      default -> key.toLowerCase(Locale.ROOT);
    };
  }

  boolean isNull() {
    return parser.currentToken() == JsonToken.VALUE_NULL;
  }

  /// A string; empty for `null`.
  Optional<String> text() throws IOException {
    return rawText().map(BodyReader::wellFormed);
  }

  /// A string that may contain lone surrogates; empty for `null`.
  Optional<String> rawText() throws IOException {
    if (isNull()) {
      return Optional.empty();
    }
    expect(JsonToken.VALUE_STRING, "string");
    return Optional.of(parser.getText());
  }

  /// Replaces lone surrogates with U+FFFD, as Go does. Fingerprints depend on it.
  static String wellFormed(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        return text.codePoints()
            .map(c -> Character.getType(c) == Character.SURROGATE ? 0xfffd : c)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .toString();
      }
    }
    return text;
  }

  Optional<Boolean> bool() throws IOException {
    if (isNull()) {
      return Optional.empty();
    }
    if (!parser.currentToken().isBoolean()) {
      throw malformed("json: cannot unmarshal " + found() + " into Go value of type bool");
    }
    return Optional.of(parser.getBooleanValue());
  }

  Optional<Instant> time() throws IOException {
    return text().flatMap(this::parseTime).map(OffsetDateTime::toInstant);
  }

  Optional<OffsetDateTime> parseTime(String text) {
    try {
      return Timestamps.parse(text);
    } catch (DateTimeException _) {
      throw malformed("parsing time \"" + wellFormed(text) + "\": expected RFC 3339");
    }
  }

  /// An object whose values are strings; empty for `null`.
  Optional<Map<String, String>> texts() throws IOException {
    if (isNull()) {
      return Optional.empty();
    }
    String[] read = pairs();
    var values = new LinkedHashMap<String, String>();
    for (int i = 0; i < read.length; i += 2) {
      values.put(read[i], wellFormed(read[i + 1]));
    }
    return Optional.of(values);
  }

  /// The keys and string values of an object, alternating, in the order sent; none for `null`.
  /// Values have not been through [#wellFormed].
  String[] pairs() throws IOException {
    if (isNull()) {
      return new String[0];
    }
    expect(JsonToken.START_OBJECT, "object");
    int size = 0;
    for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
      if (size == pairs.length) {
        pairs = Arrays.copyOf(pairs, 2 * size);
      }
      String value = parser.nextTextValue();
      pairs[size++] = key;
      pairs[size++] = value == null ? text().orElse("") : value;
    }
    return Arrays.copyOf(pairs, size);
  }

  private void expect(JsonToken token, String what) {
    if (parser.currentToken() != token) {
      throw malformed("json: cannot unmarshal " + found() + " into Go value of type " + what);
    }
  }

  private String found() {
    JsonToken token = parser.currentToken();
    return switch (token) {
      case START_OBJECT -> "object";
      case START_ARRAY -> "array";
      case VALUE_STRING -> "string";
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> "number";
      case VALUE_TRUE, VALUE_FALSE -> "bool";
      case VALUE_NULL -> "null";
      case END_OBJECT, END_ARRAY, FIELD_NAME, NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT -> token.name();
    };
  }

  ApiException malformed(String reason) {
    return ApiException.framework(
        400, 400, "parsing " + name + " body from \"\" failed, because " + reason);
  }

  /// The error for a missing field, or for a missing body if `field` is empty.
  ApiException required(String field) {
    return ApiException.framework(
        422, 602, (field.isEmpty() ? name : field) + " in body is required");
  }

  @Override
  public void close() throws IOException {
    parser.close();
  }
}
