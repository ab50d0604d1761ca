package tocsin.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;

import tocsin.jepsen.process.Namespaces;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Site;

import java.util.List;

/// Plain processes in network namespaces.
@Tag("namespaces")
final class NamespacesIT extends FaultsContract {
    @Override
    protected Place place(int hosts) {
        assertThat(Namespaces.impossible()).as("missing prerequisite").isEmpty();
        var net = new Namespaces(hosts);
        return new Place() {
            @Override
            public Site site() {
                return net.site();
            }

            @Override
            public void close() {
                net.close();
            }
        };
    }

    @Override
    protected Product product() {
        return new Product.Tocsin(List.of());
    }
}
