package tocsin.labels;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/// The header with which Mimir and Cortex learn the tenant of a request.

public final class TenantHeader {
  /// The header's name.
  public static final String NAME = "X-Scope-OrgID";

  /// Marks the requests of the receivers that teams configure.
  public static final String TEAM_RECEIVER = "X-Tocsin-Team-Receiver";

  /// What those servers accept. It excludes `|`, with which one name would stand for several.
  private static final String VALID = "[a-zA-Z0-9!_.*'()-]{1,150}";

  private TenantHeader() {}

  /// Whether a name is a tenant ID.
  public static boolean isValid(String name) {
    return name.matches(VALID) && !name.equals(".") && !name.equals("..");
  }

  /// The header's value for the teams of a scope.
  ///
  /// @throws IOException if a team's name is no tenant ID, so that the request cannot be sent
  public static String of(Scope scope) throws IOException {
    for (String team : scope.values()) {
      if (!isValid(team)) {
        throw new IOException(
            Quoting.quote(team)
                + " is not a tenant ID, which has up to 150 letters, digits and"
                + " !-_.*'()");
      }
    }
    return String.join("|", scope.values());
  }

  /// A copy of a request's headers, with this one added.
  ///
  /// @throws IOException if a team's name is no tenant ID
  public static Map<String, String> addTo(Map<String, String> headers, Scope scope)
      throws IOException {
    var all = new HashMap<>(headers);
    all.put(NAME, of(scope));
    return all;
  }
}
