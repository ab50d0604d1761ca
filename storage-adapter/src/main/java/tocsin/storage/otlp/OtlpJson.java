package tocsin.storage.otlp;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.codec.ProtoIn;
import tocsin.storage.otlp.JsonSchema.Field;
import tocsin.storage.otlp.JsonSchema.Scalar;

/// Translates OTLP requests from JSON to protobuf, so that both encodings have one decoder, and
/// writes the JSON responses. Unknown fields are ignored, as the specification requires.
///
/// A wrong value costs as little as possible: its exemplar is left out, or its data point is
/// replaced by a [#POINT_ERROR]. Only elsewhere does it make the request malformed.
public final class OtlpJson {
  /// The number of a field that OTLP does not have. It says why a data point is unreadable.
  public static final int POINT_ERROR = 1 << 20;

  /// The limit of a protobuf request.
  private static final int MAX_BYTES = 32 << 20;

  /// Enough for the deepest attribute that the decoder accepts.
  private static final int MAX_DEPTH = 100;

  /// Limits digits and exponent, because converting `1e999999999` would take minutes.
  private static final int MAX_DIGITS = 40;

  /// The buffer doubles as it grows, and is copied at the end.
  private static final long COPIES = 3;

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
          .build();

  private final JsonParser json;
  private final LongConsumer memory;
  private final ByteOut out = new ByteOut(4096);
  private int reserved = 4096;

  /// Valid JSON that does not fit its field.
  private static final class WrongValueException extends IOException {
    private static final long serialVersionUID = 1L;

    WrongValueException(String message) {
      super(message);
    }
  }

  private OtlpJson(JsonParser json, LongConsumer memory) {
    this.json = json;
    this.memory = memory;
  }

  /// Translates an `ExportMetricsServiceRequest`.
  ///
  /// @param memory reserves bytes for the result, or throws an unchecked exception
  /// @throws CorruptDataException if the request is malformed
  public static byte[] toProtobuf(byte[] request, LongConsumer memory) throws CorruptDataException {
    try (JsonParser json = JSON.createParser(request)) {
      return new OtlpJson(json, memory).request();
    } catch (CorruptDataException e) {
      throw e;
    } catch (JsonProcessingException e) {
      throw new CorruptDataException("json: " + e.getOriginalMessage(), e);
    } catch (IOException e) {
      throw new CorruptDataException("json: " + e.getMessage(), e);
    }
  }

  /// Encodes an `ExportMetricsServiceResponse`.
  public static byte[] response(long rejected, String reasons) {
    ObjectNode response = JsonNodeFactory.instance.objectNode();
    if (rejected > 0) {
      response
          .putObject("partialSuccess")
          .put("rejectedDataPoints", Long.toString(rejected))
          .put("errorMessage", reasons);
    }
    return response.toString().getBytes(StandardCharsets.UTF_8);
  }

  /// Encodes a `google.rpc.Status`.
  public static byte[] status(int code, String message) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("code", code)
        .put("message", message)
        .toString()
        .getBytes(StandardCharsets.UTF_8);
  }

  private byte[] request() throws IOException {
    json.nextToken();
    fields(JsonSchema.REQUEST);
    if (json.nextToken() != null) {
      throw new CorruptDataException("json: text after the end of the request");
    }
    return out.toBytes();
  }

  private void fields(String message) throws IOException {
    if (!json.isExpectedStartObjectToken()) {
      throw expected("an object");
    }
    Map<String, Field> fields = JsonSchema.fields(message);
    for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
      Field field = fields.get(name);
      if (json.nextToken() == JsonToken.VALUE_NULL || field == null) {
        json.skipChildren();
      } else if (isDoubleInIntegerField(field)) {
        value(
            Objects.requireNonNull(
                fields.get(field.scalar() == Scalar.INT64 ? "doubleValue" : "asDouble")));
      } else if (!field.repeated()) {
        value(field);
      } else if (json.isExpectedStartArrayToken()) {
        while (json.nextToken() != JsonToken.END_ARRAY) {
          value(field);
        }
      } else {
        throw expected("an array");
      }
    }
  }

  /// JavaScript has one type of number, and its SDK sends any whole one as an integer.
  private boolean isDoubleInIntegerField(Field field) throws IOException {
    if (field.scalar() != Scalar.INT64 && field.scalar() != Scalar.SFIXED64) {
      return false;
    }
    try {
      var _ = integer(json.getText()).longValueExact();
      return false;
    } catch (IllegalArgumentException | ArithmeticException _) {
      return Double.isFinite(numberOrNaN(json.getText()));
    }
  }

  private static double numberOrNaN(String text) {
    try {
      return Double.parseDouble(text);
    } catch (NumberFormatException _) {
      return Double.NaN;
    }
  }

  private void value(Field field) throws IOException {
    Scalar scalar = field.scalar();
    if (scalar == null) {
      message(field);
    } else {
      try {
        scalar(field.number(), scalar);
      } catch (IllegalArgumentException | ArithmeticException _) {
        throw expected(describe(scalar));
      }
    }
    if (out.size() > MAX_BYTES) {
      throw new CorruptDataException(
          "json: the request exceeds " + MAX_BYTES + " bytes as protobuf");
    }
    if (out.size() > reserved) {
      memory.accept(COPIES * (out.size() - reserved));
      reserved = out.size();
    }
  }

  /// The length is known only afterwards, so it is a varint that is padded to four bytes.
  private void message(Field field) throws IOException {
    int start = out.size();
    int at = tag(field.number(), ProtoIn.BYTES).size();
    out.u32(0);
    boolean isObject = json.isExpectedStartObjectToken();
    int depth = json.getParsingContext().getNestingDepth();
    try {
      fields(field.type());
    } catch (WrongValueException e) {
      if (!isObject || !(field.isDataPoint() || field.isExemplar())) {
        throw e;
      }
      while (json.getParsingContext().getNestingDepth() >= depth) {
        json.nextToken();
      }
      if (field.isExemplar()) {
        out.truncate(start);
        return;
      }
      out.truncate(at + Integer.BYTES);
      tag(POINT_ERROR, ProtoIn.BYTES).text("json: " + e.getMessage());
    }
    int length = out.size() - at - Integer.BYTES;
    int groups =
        (length & 0x7f) << 24
            | (length >> 7 & 0x7f) << 16
            | (length >> 14 & 0x7f) << 8
            | length >> 21;
    out.patch32(at, groups | 0x80808000);
  }

  private void scalar(int number, Scalar type) throws IOException {
    JsonToken token = json.currentToken();
    boolean isText = type == Scalar.STRING || type == Scalar.HEX || type == Scalar.BASE64;
    if (isText ? token != JsonToken.VALUE_STRING : !token.isScalarValue()) {
      throw expected(describe(type));
    }
    String text = json.getText();
    switch (type) {
      case STRING -> tag(number, ProtoIn.BYTES).text(text);
      case HEX -> bytes(number, id(text));
      case BASE64 -> bytes(number, base64(text));
      case BOOL -> tag(number, ProtoIn.VARINT).uvarint(bool(text));
      case TEMPORALITY -> tag(number, ProtoIn.VARINT).uvarint(temporality(text));
      case INT64 -> tag(number, ProtoIn.VARINT).uvarint(integer(text).longValueExact());
      case UINT64 -> tag(number, ProtoIn.VARINT).uvarint(unsigned(text));
      case SINT32 -> tag(number, ProtoIn.VARINT).varint(integer(text).intValueExact());
      case FIXED64 -> fixed(number, unsigned(text));
      case SFIXED64 -> fixed(number, integer(text).longValueExact());
      case DOUBLE -> fixed(number, Double.doubleToRawLongBits(Double.parseDouble(text)));
    }
  }

  /// The specification asks for hexadecimal IDs, but protobuf's own JSON printers write Base64. For
  /// 8 or 16 bytes that has 11, 12, 22 or 24 characters, so the length tells them apart.
  private static byte[] id(String text) {
    return switch (text.length()) {
      case 11, 12, 22, 24 -> base64(text);
      default -> HexFormat.of().parseHex(text);
    };
  }

  private static byte[] base64(String text) {
    return Base64.getDecoder().decode(text.replace('-', '+').replace('_', '/'));
  }

  private static int bool(String text) {
    return switch (text) {
      case "true" -> 1;
      case "false" -> 0;
      default -> throw new IllegalArgumentException();
    };
  }

  /// The specification asks for numbers, but protobuf's own JSON printers write names.
  private static int temporality(String text) {
    return switch (text) {
      case "AGGREGATION_TEMPORALITY_UNSPECIFIED" -> 0;
      case "AGGREGATION_TEMPORALITY_DELTA" -> 1;
      case "AGGREGATION_TEMPORALITY_CUMULATIVE" -> 2;
      default -> integer(text).intValueExact();
    };
  }

  /// Parses an integer, which may have an exponent.
  private static BigInteger integer(String text) {
    if (text.length() > MAX_DIGITS) {
      throw new IllegalArgumentException();
    }
    var number = new BigDecimal(text);
    if (Math.abs((long) number.scale()) > MAX_DIGITS) {
      throw new IllegalArgumentException();
    }
    return number.toBigIntegerExact();
  }

  private static long unsigned(String text) {
    BigInteger number = integer(text);
    if (number.signum() < 0 || number.bitLength() > Long.SIZE) {
      throw new IllegalArgumentException();
    }
    return number.longValue();
  }

  private ByteOut tag(int number, int wire) {
    return out.uvarint((long) number << 3 | wire);
  }

  private void bytes(int number, byte[] value) {
    tag(number, ProtoIn.BYTES).uvarint(value.length).raw(value);
  }

  private void fixed(int number, long value) {
    tag(number, ProtoIn.FIXED64).u64(Long.reverseBytes(value));
  }

  private static String describe(Scalar type) {
    return switch (type) {
      case STRING -> "a string";
      case HEX -> "a hexadecimal string";
      case BASE64 -> "a Base64 string";
      case BOOL -> "true or false";
      case TEMPORALITY -> "1 for delta or 2 for cumulative";
      case INT64, SFIXED64 -> "a 64-bit integer";
      case UINT64, FIXED64 -> "an unsigned 64-bit integer";
      case SINT32 -> "a 32-bit integer";
      case DOUBLE -> "a number";
    };
  }

  private WrongValueException expected(String what) {
    String path = json.getParsingContext().pathAsPointer().toString();
    return new WrongValueException("expected " + what + (path.isEmpty() ? "" : " at " + path));
  }
}
