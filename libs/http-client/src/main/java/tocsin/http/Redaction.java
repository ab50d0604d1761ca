package tocsin.http;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Removes secrets from responses, because servers may echo the URL or key of a request.
public record Redaction(List<Secret> secrets) {
  private static final String HIDDEN = "<secret>";
  private static final String CUT = "…";

  /// Shorter values would match ordinary text.
  private static final int MIN_LENGTH = 4;

  /// A path segment or query value of at least this length is treated as a secret.
  private static final int MIN_PART_LENGTH = 8;

  private static final Pattern ACTION = Pattern.compile("\\{\\{.*?}}", Pattern.DOTALL);
  private static final Pattern URL =
      Pattern.compile("https?://(?:[^/?#@:]*:?([^/?#@]*)@)?[^/?]*(.*)", Pattern.DOTALL);
  private static final Pattern BETWEEN = Pattern.compile("[/?&=#]+");

  /// Copies the secrets.
  public Redaction {
    secrets = List.copyOf(secrets);
  }

  /// Redacts secrets, including the start of one at the end of a truncated text.
  public String of(String text) {
    String result = text;
    for (String word : words()) {
      result = result.replace(word, HIDDEN);
      result = redactTruncated(result, word);
    }
    return result;
  }

  private static String redactTruncated(String text, String word) {
    if (!text.endsWith(CUT)) {
      return text;
    }
    String result = text.substring(0, text.length() - CUT.length());
    for (int length = Math.min(word.length(), result.length()); length >= MIN_LENGTH; length--) {
      if (result.endsWith(word.substring(0, length))) {
        return result.substring(0, result.length() - length) + HIDDEN + CUT;
      }
    }
    return text;
  }

  /// The strings to hide, longest first so that no part of one remains.
  private List<String> words() {
    var words = new ArrayList<String>();
    for (Secret secret : secrets) {
      try {
        add(secret.reveal(), words);
      } catch (IOException e) {
        // A secret that cannot be read was not sent.
      }
    }
    return words.stream()
        .flatMap(Redaction::spellings)
        .filter(word -> word.length() >= MIN_LENGTH)
        .distinct()
        .sorted(Comparator.comparingInt(String::length).reversed())
        .toList();
  }

  /// A server may quote a secret as it was sent, percent-decoded or percent-encoded, and may escape
  /// any of these for JSON or HTML.
  private static Stream<String> spellings(String word) {
    return Stream.of(word, decoded(word), decoded(word.replace("+", "%2B")))
        .flatMap(each -> Stream.of(each, URLEncoder.encode(each, StandardCharsets.UTF_8)))
        .flatMap(each -> Stream.of(each, each.replace("/", "\\/"), each.replace("&", "&amp;")));
  }

  private static String decoded(String word) {
    try {
      return URLDecoder.decode(word, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      return word;
    }
  }

  private static void add(String secret, List<String> words) {
    for (String literal : ACTION.split(secret, -1)) {
      var url = URL.matcher(literal);
      if (literal.length() >= MIN_LENGTH) {
        words.add(literal);
      }
      if (url.matches()) {
        String password = url.group(1);
        if (password != null && password.length() >= MIN_LENGTH) {
          words.add(password);
        }
        for (String part : BETWEEN.split(url.group(2), -1)) {
          if (part.length() >= MIN_PART_LENGTH) {
            words.add(part);
          }
        }
      }
    }
  }
}
