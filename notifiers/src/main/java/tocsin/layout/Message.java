package tocsin.layout;

import java.util.List;
import java.util.stream.Collectors;

/// What a reader sees of a notification, in order.
///
/// @param headline what, where and how bad; one line that fits a locked phone
/// @param tone that of the worst alert
/// @param links those that concern all alerts
public record Message(String headline, Tone tone, List<Block> blocks, List<Link> links) {
  private static final int MAX_TEASER = 200;

  /// How bad an alert is, as a mark and a colour.
  public enum Tone {
    CRITICAL("🔴", 0xd1242f),
    WARNING("🟠", 0xd98a00),
    INFO("🔵", 0x2f7de1),
    RESOLVED("✅", 0x1f9d4d);

    private final String mark;
    private final int rgb;

    Tone(String mark, int rgb) {
      this.mark = mark;
      this.rgb = rgb;
    }

    /// Puts the mark before a text.
    public String mark(String text) {
      return mark + " " + text;
    }

    public int rgb() {
      return rgb;
    }

    /// The colour as in CSS.
    public String colour() {
      return "#%06x".formatted(rgb);
    }
  }

  /// The headline after its mark.
  public String heading() {
    return tone.mark(headline);
  }

  /// The first texts after the headline, for an inbox's list; can be empty.
  public String teaser() {
    return Lines.one(
        blocks.stream()
            .filter(block -> block.style() == Block.Style.TEXT)
            .map(Block::text)
            .collect(Collectors.joining(" ")),
        MAX_TEASER);
  }

  /// The message without markup.
  public String plainText() {
    return headline + "\n" + TextFormat.PLAIN.body(this) + "\n";
  }
}
