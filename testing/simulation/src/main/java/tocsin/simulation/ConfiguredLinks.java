package tocsin.simulation;

import tocsin.mesh.Links;

import java.util.List;
import java.util.Set;

/// Simulated links of a member that knows the size of its cluster, as it does from
/// `--cluster.peer`. Without that, a member always sees a majority.
///
/// @param named the number of other members
/// @param legacy the members that have no protocol capabilities, like release 0.1.0
record ConfiguredLinks(Links links, int named, Set<String> legacy) implements Links {
    @Override
    public String self() {
        return links.self();
    }

    @Override
    public List<Peer> peers() {
        return links.peers();
    }

    @Override
    public boolean supports(String peer, String capability) {
        return !legacy.contains(peer) && !legacy.contains(self());
    }

    @Override
    public void watch(Runnable listener) {
        links.watch(listener);
    }

    @Override
    public void send(String to, byte[] frame) {
        links.send(to, frame);
    }

    @Override
    public void receive(Links.Receiver receiver) {
        links.receive(receiver);
    }
}
