package tocsin.gotemplate.html;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Decodes the HTML character references that can change the syntax of an attribute's value.
final class CharacterReferences {
  private static final Pattern REFERENCE =
      Pattern.compile("&(?:#0*(\\d{1,7})|#[xX]0*(\\p{XDigit}{1,6})|(\\p{Alpha}++));?");
  private static final List<String> NAMES =
      List.of(
          """
          Tab NewLine excl quot num dollar amp apos lpar rpar ast plus comma
          sol colon semi lt equals gt quest lsqb bsol rsqb grave lbrace rbrace
          lbrack rbrack lcub rcub nbsp AMP GT LT QUOT
          """
              .strip()
              .split("\\s+"));
  private static final String CHARACTERS = "\t\n!\"#$&'()*+,/:;<=>?[\\]`{}[]{}\u00a0&><\"";

  private CharacterReferences() {}

  static String decode(String text) {
    return REFERENCE.matcher(text).replaceAll(match -> Matcher.quoteReplacement(character(match)));
  }

  private static String character(MatchResult match) {
    if (match.group(3) != null) {
      int index = NAMES.indexOf(match.group(3));
      return index < 0 ? match.group() : CHARACTERS.substring(index, index + 1);
    }
    int code =
        match.group(1) != null
            ? Integer.parseInt(match.group(1))
            : Integer.parseInt(match.group(2), 16);
    return Characters.of(code == 0 ? 0xfffd : code);
  }
}
