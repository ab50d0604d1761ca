package tocsin.server.ui.notebooks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tocsin.text.MarkdownText;

class MarkdownTest {
  @Test
  void formatsTextAndLinksUrls() {
    assertThat(Markdown.toHtml("**a** https://example.org/x"))
        .contains("<strong>a</strong>", "href=\"https://example.org/x\"");
  }

  @Test
  void emitsNoScriptsImagesOrUnsafeLinks() {
    assertThat(
            Markdown.toHtml(
                "a <script>x</script> [a](JavaScript:x) [b](data:text/html,x)" + " ![c](/metrics)"))
        .contains("&lt;script&gt;")
        .doesNotContainIgnoringCase("<script", "<img", "javascript:", "data:");
  }

  @Test
  void survivesDeepNesting() {
    assertThat(Markdown.toHtml(">".repeat(20_000) + "deep")).contains("deep");
  }

  @Test
  void escapedTextRendersAsItself() {
    assertThat(Markdown.toHtml(MarkdownText.escape("# *a* [b](c)")))
        .isEqualTo("<p># *a* [b](c)</p>\n");
  }
}
