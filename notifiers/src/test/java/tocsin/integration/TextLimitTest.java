package tocsin.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Seeded.forAll;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import tocsin.integration.TextLimit.Unit;

final class TextLimitTest {
  @Test
  void cutTextFitsWhenEncoded() {
    record Cut(String text, int max) {}
    forAll(
        300,
        draw -> new Cut(draw.text(255), draw.intBetween(0, 200)),
        cut -> {
          String text = cut.text();
          int max = cut.max();
          assertThat(
                  new TextLimit(max, Unit.BYTES).cut("🔥" + text).getBytes(StandardCharsets.UTF_8))
              .hasSizeLessThanOrEqualTo(max);
          assertThat(Json.encode(new TextLimit(max, Unit.JSON_BYTES).cut("🔥<\n" + text)))
              .hasSizeLessThanOrEqualTo(max + Json.encode("").length);
        });
  }

  @Test
  void htmlIsWellFormedWhereverItIsCut() throws Exception {
    String html = "<b>a &amp; <a href=\"http://x/?a&amp;b\">🔥<i>link</i></a></b> &#34;end";
    var parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
    for (int max = 1; max <= html.length(); max++) {
      String cut = HtmlMarkup.INSTANCE.cut(html, new TextLimit(max, Unit.UTF16));
      var document =
          parser.parse(
              new ByteArrayInputStream(("<p>" + cut + "</p>").getBytes(StandardCharsets.UTF_8)));
      assertThat(cut).hasSizeLessThanOrEqualTo(max);
      assertThat(HtmlMarkup.toText(cut)).isEqualTo(document.getDocumentElement().getTextContent());
    }
  }
}
