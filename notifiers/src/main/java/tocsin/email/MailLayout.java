package tocsin.email;

import com.github.mustachejava.DefaultMustacheFactory;
import com.github.mustachejava.Mustache;
import com.github.mustachejava.resolver.ClasspathResolver;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import tocsin.integration.HtmlMarkup;
import tocsin.layout.Block;
import tocsin.layout.Layout;
import tocsin.layout.Message;
import tocsin.layout.Room;
import tocsin.notify.SendRequest;

/// Renders the built-in layout as a mail, except for the parts that the user has set.
record MailLayout(Layout layout) {
  private static final Mustache HTML =
      new DefaultMustacheFactory(new ClasspathResolver()) {
        // Attributes get only links and Tocsin's own text, which have no quotes.
        @Override
        public void encode(String value, Writer writer) {
          try {
            writer.write(HtmlMarkup.INSTANCE.escape(value));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        }
      }.compile("tocsin/email/layout.mustache");

  /// Gmail clips a mail at 102 KB. The rest is left for the headers and the pictures.
  private static final int MAX_BYTES = 80_000;

  private static final Room ROOM = new Room(200, 200, 10_000, MailLayout::fits);

  record Page(String colour, List<Row> rows) {}

  /// @param picture the content ID of its trend
  record Row(Block block, String picture) {
    boolean isSection() {
      return block.style() == Block.Style.SECTION;
    }

    boolean isTitle() {
      return block.style() == Block.Style.TITLE;
    }

    boolean isText() {
      return block.style() == Block.Style.TEXT;
    }

    boolean isSmall() {
      return block.style() == Block.Style.SMALL;
    }

    /// Outlook ignores `white-space`, so lines and indentation are written out.
    String html() {
      return HtmlMarkup.INSTANCE
          .escape(block.textAndTime())
          .replace("\t", "    ")
          .replace("  ", "&nbsp; ")
          .replace("\n", "<br>");
    }
  }

  Message compose(SendRequest request) throws InterruptedException {
    return layout.compose(request, ROOM);
  }

  /// Quoted-printable takes three bytes for `=` and for each byte beyond ASCII.
  private static boolean fits(Message message) {
    int size = 0;
    for (byte each :
        (html(message, rows(message, "")) + message.plainText()).getBytes(StandardCharsets.UTF_8)) {
      size += each < 0 || each == '=' ? 3 : 1;
    }
    return size <= MAX_BYTES;
  }

  /// A user's HTML gets no text part with other content.
  ///
  /// @param own the parts that the user has set
  /// @param id identifies the mail, since some programs keep pictures by their IDs
  MailBody body(Message message, MailBody own, String id) {
    boolean ownText = layout.isReplaced(Layout.Part.PLAIN_TEXT);
    String text = ownText || !own.html().isEmpty() ? own.text() : message.plainText();
    if (layout.isReplaced(Layout.Part.BODY)) {
      return new MailBody(text, own.html());
    }
    List<Row> rows = rows(message, id);
    var pictures = new LinkedHashMap<String, byte[]>();
    for (Row row : rows) {
      row.block().trend().ifPresent(trend -> pictures.put(row.picture(), TrendPicture.png(trend)));
    }
    return new MailBody(text, html(message, rows), pictures);
  }

  private static List<Row> rows(Message message, String id) {
    var rows = new ArrayList<Row>();
    for (Block block : message.blocks()) {
      rows.add(new Row(block, "trend" + rows.size() + "." + id + "@tocsin"));
    }
    return rows;
  }

  private static String html(Message message, List<Row> rows) {
    var html = new StringWriter();
    HTML.execute(html, new Object[] {message, new Page(message.tone().colour(), rows)});
    return html.toString();
  }
}
