package tocsin.nflog;

/// Identifies a group and integration: `{}/{team="a"}:{alertname="X"}:pager/webhook/0`.
///
/// @param index the integration's position among those of its type
public record LogKey(String group, String receiver, String integration, int index) {
  /// The integration: `pager/webhook[0]`.
  public String place() {
    return receiver + "/" + integration + "[" + index + "]";
  }

  @Override
  public String toString() {
    return group + ":" + receiver + "/" + integration + "/" + index;
  }
}
