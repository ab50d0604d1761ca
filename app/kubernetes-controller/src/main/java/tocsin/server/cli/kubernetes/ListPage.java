package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/// Parses one page of a Kubernetes list, with one object in memory at a time.
final class ListPage {
  /// Each token takes about a hundred bytes in each of the trees that a conversion builds.
  private static final long MAX_TOKENS = Runtime.getRuntime().maxMemory() / 512;

  private static final String OMITTED = "specOmitted";
  private static final ObjectMapper JSON = KubernetesApi.JSON;

  private record Header(String apiVersion, Metadata metadata) {}

  private record Metadata(String namespace, String name, String uid, long generation) {}

  private ListPage() {}

  /// Passes on the items, and returns the token of the next page, which is empty after the last.
  static String read(String page, KubernetesApi.Items items) throws IOException {
    String next = "";
    boolean isList = false;
    try (JsonParser parser = JSON.createParser(page)) {
      boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
      while (isObject && parser.nextToken() == JsonToken.FIELD_NAME) {
        String field = parser.currentName();
        if (parser.nextToken() == JsonToken.START_ARRAY && field.equals("items")) {
          while (parser.nextToken() == JsonToken.START_OBJECT) {
            items.add(item(page, parser));
          }
          isList = parser.currentToken() == JsonToken.END_ARRAY;
          if (!isList) {
            break;
          }
        } else if (field.equals("metadata")) {
          JsonNode metadata = JSON.readTree(parser);
          next = metadata.path("continue").asText("");
        } else {
          parser.skipChildren();
        }
      }
    } catch (JacksonException _) {
      // The parser's message can quote a secret.
      throw new IOException("the response is not JSON");
    }
    if (!isList) {
      throw new IOException("the response is not a Kubernetes list");
    }
    return next;
  }

  private static JsonNode item(String page, JsonParser parser) throws IOException {
    int start = (int) parser.currentTokenLocation().getCharOffset();
    long tokens = 0;
    for (int depth = 1; depth > 0; tokens++) {
      JsonToken token = parser.nextToken();
      if (token.isStructStart()) {
        depth++;
      } else if (token.isStructEnd()) {
        depth--;
      }
    }
    String text = page.substring(start, (int) parser.currentLocation().getCharOffset());
    if (tokens <= MAX_TOKENS) {
      return JSON.readTree(text);
    }
    Header header =
        JSON.readerFor(Header.class)
            .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .readValue(text);
    ObjectNode object = JSON.valueToTree(header);
    return object.put(OMITTED, true);
  }

  /// Whether an item was too large to parse, and so has only its name and version.
  static boolean isOmitted(JsonNode item) {
    return item.has(OMITTED);
  }
}
