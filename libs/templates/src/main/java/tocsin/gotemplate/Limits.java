package tocsin.gotemplate;

/// The limits of one execution.
///
/// @param steps evaluated nodes and iterations; large function results count extra
/// @param outputChars the length of the output and of any intermediate string
/// @param depth nested template calls
public record Limits(long steps, int outputChars, int depth) {
  /// Allows tens of thousands of alerts in a message, and stops within a second or two.
  public static final Limits DEFAULT = new Limits(20_000_000, 8 << 20, 250);
}
