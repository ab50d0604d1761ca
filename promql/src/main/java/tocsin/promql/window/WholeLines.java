package tocsin.promql.window;

/// What a line through samples needs, if the samples lie whole seconds apart and their values are
/// whole numbers, with sums that a double holds exactly: nothing is then lost to rounding, and what
/// adding one sample after another gives is, to the last bit, a difference of sums up to each of
/// them. Where only the times are whole, only what the times need is known.
///
/// As [WholeSums], for series that are asked more than once.
final class WholeLines {
    /// Up to here every whole number is a double.
    private static final double EXACT = 0x1p53;

    private static final double SECOND = 1e3;
    private static final int WIDTH = 4;
    private static final int X = 0;
    private static final int SQUARE = 1;
    private static final int Y = 2;
    private static final int PRODUCT = 3;

    /// Four sums up to each sample.
    private double[] sums = new double[WIDTH];

    /// Where the stretch of equal values begins that a sample belongs to.
    private int[] since = {};

    private int asked;
    private int size;
    private long begin;
    private boolean wholeTimes;
    private boolean wholeValues;
    private double mostOfValues;
    private double mostOfProducts;
    private double seconds;

    /// Goes on to another series.
    void forget() {
        asked = 0;
        wholeTimes = false;
        wholeValues = false;
    }

    /// Looks at a series when it is asked for the second time.
    void cover(long[] times, double[] values, int count) {
        if (++asked != 2) {
            return;
        }
        size = count;
        begin = times[0];
        seconds = (times[count - 1] - begin) / SECOND;
        if (sums.length < WIDTH * (count + 1)) {
            sums = new double[2 * WIDTH * (count + 1)];
            since = new int[2 * (count + 1)];
        }
        mostOfValues = 0;
        mostOfProducts = 0;
        wholeTimes = true;
        wholeValues = true;
        for (int i = 0; i < count && wholeTimes; i++) {
            add(i, times[i] - begin, values[i]);
            since[i] = i > 0 && values[i] == values[i - 1] ? since[i - 1] : i;
        }
    }

    private void add(int index, long millis, double value) {
        double x = millis / SECOND;
        wholeTimes = x == Math.rint(x);
        wholeValues &= value == Math.rint(value) && !Double.isInfinite(value);
        mostOfValues += Math.abs(value);
        mostOfProducts += Math.abs(x * value);
        int at = WIDTH * index;
        sums[at + WIDTH + X] = sums[at + X] + x;
        sums[at + WIDTH + SQUARE] = sums[at + SQUARE] + x * x;
        sums[at + WIDTH + Y] = sums[at + Y] + value;
        sums[at + WIDTH + PRODUCT] = sums[at + PRODUCT] + x * value;
    }

    /// Whether the sums of times are exact, counted from an origin.
    boolean holdsTimes(long origin) {
        double shift = Math.abs((origin - begin) / SECOND);
        double most = seconds + shift;
        return wholeTimes && shift == Math.rint(shift) && most * most * size < EXACT;
    }

    /// Whether those of values are, too.
    boolean holdsValues(long origin) {
        double shift = Math.abs((origin - begin) / SECOND);
        return wholeValues && mostOfProducts + shift * mostOfValues < EXACT;
    }

    boolean isConstant(int from, int to) {
        return since[to - 1] <= from;
    }

    private double between(int which, int from, int to) {
        return sums[WIDTH * to + which] - sums[WIDTH * from + which];
    }

    double sumOfTimes(int from, int to, long origin) {
        double shift = (origin - begin) / SECOND;
        return between(X, from, to) - shift * (to - from);
    }

    double sumOfSquares(int from, int to, long origin) {
        double shift = (origin - begin) / SECOND;
        double twice = 2 * shift * between(X, from, to);
        return between(SQUARE, from, to) - twice + shift * shift * (to - from);
    }

    double sumOfValues(int from, int to) {
        return between(Y, from, to);
    }

    double sumOfProducts(int from, int to, long origin) {
        double shift = (origin - begin) / SECOND;
        return between(PRODUCT, from, to) - shift * between(Y, from, to);
    }
}
