package tocsin.email;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.zip.CRC32;
import java.util.zip.DeflaterOutputStream;
import tocsin.layout.Trend;

/// Draws a trend as a PNG with a transparent background, which suits light and dark mail. The
/// shipped runtime has no graphics library.
final class TrendPicture {
  /// Twice the size at which it is shown.
  private static final int WIDTH = 560;

  private static final int HEIGHT = 112;
  private static final int MARGIN = 6;
  private static final int DASH = 8;

  /// Indexes of the palette, whose first colour is the background.
  private static final byte AREA = 1;

  private static final byte LINE = 2;
  private static final byte THRESHOLD = 3;

  /// Each row begins with a zero, which means that it is not filtered.
  private final byte[] rows = new byte[(1 + WIDTH) * HEIGHT];

  private final DoubleUnaryOperator scale;

  private TrendPicture(Trend trend) {
    scale = trend.scale();
  }

  static byte[] png(Trend trend) {
    var picture = new TrendPicture(trend);
    picture.drawValues(trend.values());
    trend.thresholds().forEach(picture::drawThreshold);
    try {
      return picture.encode();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void drawValues(List<Double> values) {
    for (int x = 0; x < WIDTH; x++) {
      double here = y(values, x);
      double before = y(values, Math.max(0, x - 2));
      if (!Double.isNaN(here)) {
        double other = Double.isNaN(before) ? here : before;
        fill(x, (int) here, HEIGHT, AREA);
        fill(x, (int) Math.min(here, other) - 2, (int) Math.max(here, other) + 2, LINE);
      }
    }
  }

  /// Interpolates between two values. One beside a gap is drawn level.
  private double y(List<Double> values, int x) {
    double position = (double) x * (values.size() - 1) / (WIDTH - 1);
    double left = y(values.get((int) position));
    double between = left + (y(values.get((int) Math.ceil(position))) - left) * (position % 1);
    return Double.isNaN(between) ? y(values.get((int) Math.round(position))) : between;
  }

  private double y(double value) {
    return Double.isFinite(value)
        ? MARGIN + (1 - scale.applyAsDouble(value)) * (HEIGHT - 2 * MARGIN)
        : Double.NaN;
  }

  private void drawThreshold(double value) {
    int y = (int) y(value);
    for (int x = 0; x < WIDTH; x++) {
      if (x / DASH % 2 == 0) {
        fill(x, y - 1, y + 1, THRESHOLD);
      }
    }
  }

  private void fill(int x, int top, int bottom, byte colour) {
    for (int y = top; y < bottom; y++) {
      rows[y * (1 + WIDTH) + 1 + x] = colour;
    }
  }

  private byte[] encode() throws IOException {
    var pixels = new ByteArrayOutputStream();
    try (var deflated = new DeflaterOutputStream(pixels)) {
      deflated.write(rows);
    }
    var png = new ByteArrayOutputStream();
    HexFormat hex = HexFormat.of();
    png.writeBytes(hex.parseHex("89504e470d0a1a0a"));
    // Eight bits for each pixel, and a palette.
    png.writeBytes(
        chunk(
            "IHDR",
            ByteBuffer.allocate(13)
                .putInt(WIDTH)
                .putInt(HEIGHT)
                .put((byte) 8)
                .put((byte) 3)
                .array()));
    png.writeBytes(chunk("PLTE", hex.parseHex("ffffff" + "3b82f6" + "3b82f6" + "e5484d")));
    png.writeBytes(chunk("tRNS", hex.parseHex("0030")));
    png.writeBytes(chunk("IDAT", pixels.toByteArray()));
    png.writeBytes(chunk("IEND", new byte[0]));
    return png.toByteArray();
  }

  private static byte[] chunk(String type, byte[] data) {
    ByteBuffer chunk =
        ByteBuffer.allocate(12 + data.length)
            .putInt(data.length)
            .put(type.getBytes(StandardCharsets.US_ASCII))
            .put(data);
    var checksum = new CRC32();
    checksum.update(chunk.array(), 4, 4 + data.length);
    return chunk.putInt((int) checksum.getValue()).array();
  }
}
