package tocsin.gotemplate.html;

import java.util.List;

/// How much of a URL the template's literal text has supplied.
enum UrlProgress {
  EMPTY,
  PATH,
  PARAMETERS,
  AMBIGUOUS;

  UrlProgress after(String text) {
    if (text.contains("?") || text.contains("#")) {
      return PARAMETERS;
    }
    return this == EMPTY && !text.chars().allMatch(Characters::isSpace) ? PATH : this;
  }

  /// Returns no encodings if none is safe on every branch.
  List<Encoding> encodings(Encoding forPath) {
    return switch (this) {
      case EMPTY -> List.of(Encoding.URL_SCHEME, forPath);
      case PATH -> List.of(forPath);
      case PARAMETERS -> List.of(Encoding.URL_PARAMETER);
      case AMBIGUOUS -> List.of();
    };
  }
}
