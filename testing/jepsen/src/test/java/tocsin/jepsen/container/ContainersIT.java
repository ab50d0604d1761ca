package tocsin.jepsen.container;

import org.junit.jupiter.api.Tag;

import tocsin.jepsen.FaultsContract;
import tocsin.jepsen.process.Product;

import java.util.List;

/// Runs the fault tests against the container image.
@Tag("containers")
final class ContainersIT extends FaultsContract {
    @Override
    protected Place place(int hosts) {
        return new Containers(Image.name(), hosts);
    }

    @Override
    protected Product product() {
        return new Product.Packaged(List.of());
    }
}
