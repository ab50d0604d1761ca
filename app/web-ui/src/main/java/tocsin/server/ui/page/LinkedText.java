package tocsin.server.ui.page;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.nibor.autolink.LinkExtractor;
import org.nibor.autolink.LinkSpan;
import org.nibor.autolink.LinkType;

/// Untrusted text, split so that a template can turn its HTTP and HTTPS URLs into links.
public record LinkedText(List<Part> parts) {
  private static final LinkExtractor URLS =
      LinkExtractor.builder().linkTypes(Set.of(LinkType.URL)).build();

  /// A URL, or the text between two URLs.
  public record Part(String text, boolean link) {}

  public static LinkedText of(String text) {
    var parts = new ArrayList<Part>();
    for (var span : URLS.extractSpans(text)) {
      String part = text.substring(span.getBeginIndex(), span.getEndIndex());
      parts.add(new Part(part, span instanceof LinkSpan && !Link.safe(part).isEmpty()));
    }
    return new LinkedText(parts);
  }
}
