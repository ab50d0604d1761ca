package tocsin.server.environment;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.InstantSource;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.version.Version;

/// Creates the networks through which a member talks to other servers.
public final class Networks {
  private Networks() {}

  /// A network whose requests carry Tocsin's own name.
  public static Network open(Network.Limits limits) {
    return open(limits, "Tocsin/" + Version.TOCSIN);
  }

  /// Some receivers check for Alertmanager's user agent.
  public static Network forReceivers() {
    return open(Network.Limits.DEFAULT, "Alertmanager/" + Version.ALERTMANAGER);
  }

  private static Network open(Network.Limits limits, String userAgent) {
    return new Network(
        new Network.Rules(
            Destinations.DEFAULT, limits, userAgent, System.getenv(), InstantSource.system()));
  }

  /// The name of this machine.
  public static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "localhost";
    }
  }
}
