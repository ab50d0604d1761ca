package tocsin.server.ui.alerts;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;

/// The contents of the search box: matchers and free text, all of which must match.
///
/// @param phrases in lower case
record Search(List<Matcher> matchers, List<String> phrases) {
  private static final int MAX_TERMS = 200;
  private static final String QUOTED = "\"(?:\\\\.|[^\"\\\\])*+\"";
  private static final String WORD = "[^\\s,{}=!\"]++";
  private static final String BARE_VALUE = "(?:[^\\s,{}\"]|\\{[\\d,]++\\})*+";
  private static final Pattern TERM =
      Pattern.compile(
          ("(?<matcher>(?:%1$s|%2$s)\\s*+(?:=~|!~|!=|=(?!=))\\s*+(?:%1$s|%3$s))"
                  + "|(?<quoted>%1$s)|(?<word>%2$s!*+)|[^\\s,{}].*")
              .formatted(QUOTED, WORD, BARE_VALUE));

  /// A word that is exactly the name of an alert selects that name, as in amtool.
  ///
  /// @throws IllegalArgumentException if a term is malformed
  static Search parse(String text, Function<String, List<Matcher>> parser, Set<String> alertNames) {
    var matchers = new ArrayList<Matcher>();
    var phrases = new ArrayList<String>();
    var terms = TERM.matcher(text);
    while (terms.find()) {
      String term = terms.group();
      if (matchers.size() + phrases.size() >= MAX_TERMS) {
        throw new IllegalArgumentException("more than " + MAX_TERMS + " terms");
      }
      if (terms.group("matcher") != null) {
        matchers.addAll(parser.apply(term));
      } else if (terms.group("quoted") != null) {
        phrases.add(lowerCase(term.substring(1, term.length() - 1).replace("\\\"", "\"")));
      } else if (terms.group("word") == null) {
        throw new IllegalArgumentException(
            "expected a word, \"quoted text\" or a matcher such as team=\"db\" at: " + term);
      } else if (alertNames.contains(term)) {
        matchers.add(Matcher.equal(Labels.ALERT_NAME, term));
      } else {
        phrases.add(lowerCase(term));
      }
    }
    return new Search(matchers, phrases);
  }

  /// The terms of a search as they were typed.
  static List<String> terms(String text) {
    return TERM.matcher(text).results().map(MatchResult::group).toList();
  }

  List<ListedAlert> filter(List<ListedAlert> alerts) {
    return matchers.isEmpty() && phrases.isEmpty()
        ? alerts
        : alerts.stream().filter(this::matches).toList();
  }

  private boolean matches(ListedAlert alert) {
    if (!Matcher.all(matchers, alert.labels())) {
      return false;
    }
    for (String phrase : phrases) {
      if (!contains(alert, phrase)) {
        return false;
      }
    }
    return true;
  }

  private static boolean contains(ListedAlert alert, String phrase) {
    return anyValueContains(alert.labels(), phrase)
        || anyValueContains(alert.alert().annotations(), phrase)
        || alert
            .ack()
            .filter(ack -> lowerCase(ack.by() + "\n" + ack.comment()).contains(phrase))
            .isPresent();
  }

  private static boolean anyValueContains(Labels labels, String phrase) {
    for (int i = 0; i < labels.size(); i++) {
      String value = labels.value(i);
      if (value.length() >= phrase.length() && lowerCase(value).contains(phrase)) {
        return true;
      }
    }
    return false;
  }

  static String lowerCase(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
