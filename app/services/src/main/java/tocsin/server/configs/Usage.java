package tocsin.server.configs;

/// The size of stored documents.
///
/// @param current the bytes of their newest versions
/// @param earlier the bytes of all other versions
public record Usage(long current, long earlier) {
  static final Usage NONE = new Usage(0, 0);

  static Usage of(History history) {
    return new Usage(
        history.newest().map(Change::bytes).orElse(0L),
        history.versions().stream().skip(1).mapToLong(Change::bytes).sum());
  }

  Usage plus(Usage other) {
    return new Usage(current + other.current, earlier + other.earlier);
  }

  Usage minus(Usage other) {
    return new Usage(current - other.current, earlier - other.earlier);
  }
}
