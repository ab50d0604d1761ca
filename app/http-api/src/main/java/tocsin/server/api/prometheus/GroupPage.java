package tocsin.server.api.prometheus;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tocsin.rules.RuleGroupView;

/// A page of rule groups. The token is a hash of the next page's first group, which reveals a
/// reload between pages.
///
/// @param nextToken empty on the last page
record GroupPage(List<RuleGroupView> groups, String nextToken) {
  static GroupPage of(List<RuleGroupView> groups, Parameters parameters) {
    String token = parameters.text("group_next_token");
    String limit = parameters.text("group_limit");
    if (limit.isEmpty()) {
      if (!token.isEmpty()) {
        throw PromException.parameter(
            "group_limit", "group_limit needs to be present in order to paginate over the groups");
      }
      return new GroupPage(groups, "");
    }
    int size = size(limit);
    int from = token.isEmpty() ? 0 : indexOf(groups, token);
    int to = Math.min(groups.size(), from + size);
    return new GroupPage(
        groups.subList(from, to), to < groups.size() ? tokenOf(groups.get(to)) : "");
  }

  private static int size(String limit) {
    int size;
    try {
      size = Integer.parseInt(limit);
    } catch (NumberFormatException _) {
      throw PromException.parameter(
          "group_limit",
          "group_limit needs to be a valid number: strconv.ParseInt: parsing \""
              + limit
              + "\": invalid syntax");
    }
    if (size <= 0) {
      throw PromException.parameter("group_limit", "group_limit needs to be greater than 0");
    }
    return size;
  }

  private static int indexOf(List<RuleGroupView> groups, String token) {
    for (int i = 0; i < groups.size(); i++) {
      if (tokenOf(groups.get(i)).equals(token)) {
        return i;
      }
    }
    throw PromException.parameter(
        "group_next_token", "invalid group_next_token '" + token + "'. were rule groups changed?");
  }

  private static String tokenOf(RuleGroupView group) {
    return Hashing.sha256().hashString(group.spec().key(), StandardCharsets.UTF_8).toString();
  }
}
