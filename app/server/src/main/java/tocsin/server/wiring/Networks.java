package tocsin.server.wiring;

import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.version.Version;

import java.time.InstantSource;

/// Creates the networks through which a member talks to other servers under its own name.
final class Networks {
    private Networks() {}

    static Network open(Network.Limits limits) {
        return new Network(
                new Network.Rules(
                        Destinations.DEFAULT,
                        limits,
                        "Tocsin/" + Version.TOCSIN,
                        System.getenv(),
                        InstantSource.system()));
    }
}
