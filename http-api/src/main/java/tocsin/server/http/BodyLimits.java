package tocsin.server.http;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;

import java.io.InputStream;
import java.lang.reflect.Parameter;
import java.util.Arrays;

/// Bounds the body of every method that is given it whole, as a text or a form. Those that read a
/// stream have bounds of their own.
final class BodyLimits implements DynamicFeature {
    private static final long MOST_BYTES = 10L << 20;

    @Override
    public void configure(ResourceInfo info, FeatureContext context) {
        boolean takesWhole =
                Arrays.stream(info.getResourceMethod().getParameters())
                        .anyMatch(BodyLimits::isWhole);
        if (takesWhole) {
            context.register(new Limit());
        }
    }

    /// A body is the one parameter that no annotation says the origin of.
    private static boolean isWhole(Parameter parameter) {
        return !parameter.getType().equals(InputStream.class)
                && Arrays.stream(parameter.getAnnotations())
                        .noneMatch(each ->
                                each.annotationType().getName().startsWith("jakarta.ws.rs."));
    }

    private static final class Limit implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            request.setEntityStream(new BoundedInput(request.getEntityStream(), MOST_BYTES));
        }
    }
}
