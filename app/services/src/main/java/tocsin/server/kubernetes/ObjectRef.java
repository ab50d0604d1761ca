package tocsin.server.kubernetes;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/// One version of a Kubernetes object.
///
/// @param uid empty if the object is not in an API server
public record ObjectRef(
    String apiVersion, String kind, String namespace, String name, String uid, long generation) {
  /// The end of the names of rule files.
  public static final String RULE_FILE_SUFFIX = ".k8s.yml";

  /// Leaves room for a hash and the suffix within the 255 bytes of a file name.
  private static final int MAX_NAME_LENGTH = 200;

  /// The name in messages: `AlertmanagerConfig/shop/team`.
  public String id() {
    return kind + "/" + namespace + "/" + name;
  }

  /// The file name of the rule groups of `namespace/name`. It identifies their state, so it must
  /// never change. Kubernetes names contain no underscore, so file names do not collide.
  public static String ruleFileName(String object) {
    String name = object.replace('/', '_');
    if (name.length() > MAX_NAME_LENGTH) {
      name =
          name.substring(0, MAX_NAME_LENGTH)
              + UUID.nameUUIDFromBytes(object.getBytes(StandardCharsets.UTF_8));
    }
    return name + RULE_FILE_SUFFIX;
  }
}
