package tocsin.gotemplate.html;

import java.util.List;
import java.util.regex.Pattern;

/// The language inside an element or attribute value, with its lexical state.
sealed interface Content permits Content.Plain, Content.Url, Script, Style {
  /// Reads at least one token or changes state. Copies what it reads to `out`, without comments.
  Content read(Input input, StringBuilder out) throws EscapeException;

  /// The encodings that make a value safe here, in order.
  List<Encoding> encodings();

  default Content afterValue() {
    return this;
  }

  /// This state without the details on which the branches of a template may disagree.
  default Content blurred() {
    return this;
  }

  default boolean inBlockComment() {
    return false;
  }

  default UrlProgress progress() {
    return UrlProgress.EMPTY;
  }

  /// Text without a syntax of its own.
  record Plain() implements Content {
    private static final Pattern ALL = Pattern.compile("(?s).*+");

    @Override
    public Content read(Input input, StringBuilder out) {
      out.append(input.take(ALL));
      return this;
    }

    @Override
    public List<Encoding> encodings() {
      return List.of();
    }
  }

  /// One URL, or the list of them in a `srcset` attribute.
  record Url(boolean list, UrlProgress progress) implements Content {
    @Override
    public Content read(Input input, StringBuilder out) {
      String text = input.take(Plain.ALL);
      out.append(text);
      return new Url(list, progress.after(text));
    }

    @Override
    public List<Encoding> encodings() {
      return list ? List.of(Encoding.SRCSET) : progress.encodings(Encoding.URL);
    }

    @Override
    public Content blurred() {
      return new Url(list, UrlProgress.AMBIGUOUS);
    }
  }
}
