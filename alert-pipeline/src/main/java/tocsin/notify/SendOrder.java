package tocsin.notify;

import tocsin.cluster.RendezvousHash;

import java.util.List;

/// The order in which members notify for a group.
///
/// @deprecated use [RendezvousHash]
@Deprecated
public final class SendOrder {
    private SendOrder() {}

    /// See [RendezvousHash#order].
    public static List<String> of(List<String> members, String self, String key) {
        return RendezvousHash.order(members, self, key);
    }

    /// See [RendezvousHash#rank].
    public static int rank(List<String> members, String self, String key) {
        return RendezvousHash.rank(members, self, key);
    }
}
