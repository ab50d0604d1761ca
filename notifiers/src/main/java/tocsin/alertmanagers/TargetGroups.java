package tocsin.alertmanagers;

import java.util.ArrayList;
import java.util.List;
import tocsin.alertmanagers.Discovery.TargetGroup;
import tocsin.labels.LabelNames;
import tocsin.labels.Labels;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

/// Reads target groups: `targets` with `labels`.
public final class TargetGroups {
  private TargetGroups() {}

  /// Reads the groups under a key.
  ///
  /// @param from labels added to every group
  public static List<TargetGroup> read(Fields owner, String key, Labels from) {
    return read(owner.items(key), key, owner.problems(), from);
  }

  /// Reads a file whose top level is a list of groups.
  static List<TargetGroup> of(YamlNode top, Problems problems, Labels from) {
    if (top instanceof YamlNode.Sequence sequence) {
      return read(sequence.items(), "target groups", problems, from);
    }
    problems.add(top, "expected a list of target groups, found " + top.kind());
    return List.of();
  }

  private static List<TargetGroup> read(
      List<YamlNode> items, String key, Problems problems, Labels from) {
    var groups = new ArrayList<TargetGroup>();
    for (YamlNode item : items) {
      Fields fields = Fields.of(item, problems);
      var labels = from.toBuilder();
      fields
          .textMap("labels")
          .forEach((name, value) -> {
            if (!LabelNames.isUtf8(name)) {
              fields.problem("labels", "\"" + name + "\" is not a valid label name");
            }
            labels.set(name, value);
          });
      groups.add(new TargetGroup(fields.texts("targets"), labels.build()));
      fields.done(key);
    }
    return groups;
  }
}
