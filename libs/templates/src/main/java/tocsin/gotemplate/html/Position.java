package tocsin.gotemplate.html;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A point in a document, in two layers: the HTML syntax and the language embedded there.
record Position(Markup markup, Element element, Attribute attribute, Content content) {
  static final Position TEXT = of(Markup.DATA, Element.OTHER);

  /// States of the HTML tokenizer, each with the encoding that it needs.
  enum Markup {
    DATA(Encoding.HTML),
    RCDATA(Encoding.RCDATA),
    RAW_TEXT(null),
    COMMENT(Encoding.OMIT),
    BEFORE_NAME(null),
    NAME(Encoding.ATTRIBUTE_NAME),
    AFTER_NAME(null),
    BEFORE_VALUE(null),
    DOUBLE_QUOTED(Encoding.QUOTED),
    SINGLE_QUOTED(Encoding.QUOTED),
    UNQUOTED(Encoding.UNQUOTED);

    private final @Nullable Encoding encoding;

    Markup(@Nullable Encoding encoding) {
      this.encoding = encoding;
    }
  }

  static Position of(Markup markup, Element element) {
    return new Position(markup, element, Attribute.PLAIN, new Content.Plain());
  }

  Position with(Markup next) {
    return new Position(next, element, attribute, content);
  }

  Position with(Content next) {
    return new Position(markup, element, attribute, next);
  }

  /// Where a value written here lands: between the tokens of a tag, it starts the next one.
  Position insideToken() {
    if (markup == Markup.BEFORE_VALUE) {
      return of(Markup.UNQUOTED, element).with(attribute.content());
    }
    if (markup == Markup.AFTER_NAME) {
      return of(Markup.NAME, element);
    }
    return markup == Markup.BEFORE_NAME ? with(Markup.NAME) : this;
  }

  boolean isAmbiguous() {
    return content.progress() == UrlProgress.AMBIGUOUS && content.encodings().isEmpty();
  }

  /// The encodings of both layers, innermost first.
  List<Encoding> encodings() {
    return Stream.concat(content.encodings().stream(), Stream.ofNullable(markup.encoding)).toList();
  }

  /// The most precise position that describes both, if there is one.
  Optional<Position> merge(Position other) {
    return Stream.<UnaryOperator<Position>>of(
            p -> p, Position::blurred, Position::insideToken, p -> p.insideToken().blurred())
        .filter(widen -> widen.apply(this).equals(widen.apply(other)))
        .findFirst()
        .map(widen -> widen.apply(this));
  }

  private Position blurred() {
    return with(content.blurred());
  }
}
