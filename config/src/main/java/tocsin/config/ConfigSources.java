package tocsin.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// What a configuration was read from, besides its main file.
///
/// @param includes the patterns of `include`, as absolute paths
/// @param files the included files, in order
/// @param references each value that uses environment variables, unexpanded and with its field
/// @param checksum covers the included files and the variables; empty if there are none
/// @param fileUses each template pattern, secret file and TLS file, with the name of its field
public record ConfigSources(
    Set<String> includes,
    List<Path> files,
    Set<String> references,
    String checksum,
    Set<String> fileUses) {
  /// The sources of a self-contained file.
  public static final ConfigSources NONE = new ConfigSources(Set.of(), List.of(), Set.of(), "");

  /// Copies the collections.
  public ConfigSources {
    includes = Set.copyOf(includes);
    files = List.copyOf(files);
    references = Set.copyOf(references);
    fileUses = Set.copyOf(fileUses);
  }

  /// The sources of a configuration whose fields name no files.
  public ConfigSources(
      Set<String> includes, List<Path> files, Set<String> references, String checksum) {
    this(includes, files, references, checksum, Set.of());
  }
}
