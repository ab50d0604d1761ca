package tocsin.mesh.wire;

import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BooleanSupplier;

/// What decides on peers that have neither the secret nor a certificate. See [Gate].
///
/// @param isRestricted whether such a peer must be a known member. It is asked for each connection
public record Admission(BooleanSupplier isRestricted, KnownMembers members) {
  /// Admits every peer that the [Trust] accepts, and stores nothing.
  public static Admission open() {
    String key = KnownMembers.newKey(new SecureRandom());
    return new Admission(() -> false, new KnownMembers(key, List.of(), InstantSource.system()));
  }
}
