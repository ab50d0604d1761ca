package tocsin.config.variables;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tocsin.yaml.Diagnostic;

/// The environment variables that one load of a server's files has found in labels, and those that
/// it must leave as text because they differ between members. A variable is named by its reference:
/// `${NAME}` in `external_labels`, and `%{NAME}` in a rule file.
///
/// The readers of both use the instance of their thread. A command has none, and expands every
/// variable. Not thread-safe.
public final class LabelVariables {

  private static final ScopedValue<LabelVariables> CURRENT = ScopedValue.newInstance();

  private static final Set<String> OF_ONE_MEMBER =
      Set.of("HOSTNAME", "POD_NAME", "POD_IP", "NODE_NAME");

  private final Set<String> differing;
  private final Map<String, Optional<String>> found = new TreeMap<>();

  /// @param differing the references that stay as text
  public LabelVariables(Set<String> differing) {
    this.differing = Set.copyOf(differing);
  }

  /// The warning about a variable that is not expanded.
  public static Diagnostic differs(String reference) {
    return new Diagnostic(
        reference + " is not expanded in labels, because it differs between members",
        "remove the label, or give all members the same value");
  }

  /// Runs a load with these variables.
  public <T, X extends Throwable> T call(ScopedValue.CallableOp<T, X> load) throws X {
    return ScopedValue.where(CURRENT, this).call(load);
  }

  /// The value of each reference that the load has found, or empty if it is not set.
  public Map<String, Optional<String>> found() {
    return Map.copyOf(found);
  }

  /// Whether the name alone suggests that each member has its own value.
  public static boolean usuallyDiffers(String reference) {
    return OF_ONE_MEMBER.contains(reference.substring(2, reference.length() - 1));
  }

  /// Records that a label has a variable, and returns whether it must stay as text.
  public static boolean staysText(String reference, @Nullable String value) {
    if (!CURRENT.isBound()) {
      return false;
    }
    CURRENT.get().found.put(reference, Optional.ofNullable(value));
    return CURRENT.get().differing.contains(reference);
  }
}
