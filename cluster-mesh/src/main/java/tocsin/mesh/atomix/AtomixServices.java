package tocsin.mesh.atomix;

import io.atomix.cluster.BootstrapService;
import io.atomix.cluster.ClusterMembershipService;
import io.atomix.cluster.Member;
import io.atomix.cluster.impl.DefaultClusterMembershipService;
import io.atomix.cluster.impl.DefaultNodeDiscoveryService;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.cluster.messaging.MessagingService;
import io.atomix.cluster.messaging.UnicastService;
import io.atomix.cluster.messaging.impl.DefaultClusterCommunicationService;
import io.atomix.utils.Managed;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Atomix's membership and communication services, on Tocsin's transport. They are assembled here
/// because `AtomixCluster` needs `zeebe-util`, which is not open source.
final class AtomixServices {
  private static final Logger LOG = LoggerFactory.getLogger(AtomixServices.class);

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final DefaultClusterMembershipService members;
  private final DefaultClusterCommunicationService communication;
  private final List<Managed<?>> startOrder;

  private record Transport(MessagingService getMessagingService, UnicastService getUnicastService)
      implements BootstrapService {}

  AtomixServices(Member self, WireMessaging wire, Membership protocol, Seeds seeds) {
    var unicast = new WireUnicast(wire);
    var transport = new Transport(wire, unicast);
    members =
        new DefaultClusterMembershipService(
            self,
            /* version= */ null,
            new DefaultNodeDiscoveryService(transport, self, seeds),
            transport,
            protocol);
    communication = new DefaultClusterCommunicationService(members, wire, unicast);
    startOrder = List.of(wire, unicast, members, communication);
  }

  ClusterMembershipService members() {
    return members;
  }

  ClusterCommunicationService communication() {
    return communication;
  }

  void start() throws ExecutionException, TimeoutException, InterruptedException {
    for (Managed<?> service : startOrder) {
      service.start().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  void stop() throws InterruptedException {
    for (Managed<?> service : startOrder.reversed()) {
      try {
        service.stop().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      } catch (ExecutionException | TimeoutException e) {
        LOG.warn("Leaving the cluster failed", e);
      }
    }
  }
}
