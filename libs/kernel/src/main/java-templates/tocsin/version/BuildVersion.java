package tocsin.version;

/// The version in the root POM. The build fills it in.
final class BuildVersion {
  static final String VALUE = "${project.version}";

  private BuildVersion() {}
}
