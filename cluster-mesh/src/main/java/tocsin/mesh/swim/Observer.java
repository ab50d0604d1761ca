package tocsin.mesh.swim;

/// Receives membership events, on the membership loop.
public interface Observer {
  /// The set of members or an address changed, or a former member was forgotten.
  void changed();

  /// A packet was refused, or a limit reached.
  void refused(String reason);

  /// Another member uses this member's name.
  void impostor(String address);
}
