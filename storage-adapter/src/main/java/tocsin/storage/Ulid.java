package tocsin.storage;

import java.util.random.RandomGenerator;

/// ULIDs: a millisecond timestamp and 80 random bits, in a text form that sorts by time.
public final class Ulid {
  private static final String LETTERS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
  private static final int LENGTH = 26;

  private Ulid() {}

  public static String next(long nowMillis, RandomGenerator random) {
    var text = new char[LENGTH];
    long time = nowMillis;
    for (int i = 9; i >= 0; i--) {
      text[i] = LETTERS.charAt((int) (time & 31));
      time >>>= 5;
    }
    for (int i = 10; i < LENGTH; i++) {
      text[i] = LETTERS.charAt(random.nextInt(32));
    }
    return new String(text);
  }

  /// The timestamp of a ULID, in epoch milliseconds.
  public static long time(String ulid) {
    long time = 0;
    for (int i = 0; i < 10; i++) {
      time = (time << 5) | LETTERS.indexOf(ulid.charAt(i));
    }
    return time;
  }

  public static boolean is(String name) {
    return name.length() == LENGTH && name.chars().allMatch(each -> LETTERS.indexOf(each) >= 0);
  }
}
