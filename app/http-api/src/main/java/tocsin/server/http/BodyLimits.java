package tocsin.server.http;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import java.io.InputStream;
import java.lang.reflect.Parameter;
import java.util.Arrays;

/// Limits and charges the body of resource methods that take a string or a form. Those that read a
/// stream apply their own limit.
final class BodyLimits implements DynamicFeature {
  private static final long MAX_BYTES = 10L << 20;

  @Override
  public void configure(ResourceInfo info, FeatureContext context) {
    boolean takesWhole =
        Arrays.stream(info.getResourceMethod().getParameters()).anyMatch(BodyLimits::isWhole);
    if (takesWhole) {
      context.register(new Limit());
    }
  }

  /// The body is the parameter without a JAX-RS annotation.
  private static boolean isWhole(Parameter parameter) {
    return !parameter.getType().equals(InputStream.class)
        && Arrays.stream(parameter.getAnnotations())
            .noneMatch(each -> each.annotationType().getName().startsWith("jakarta.ws.rs."));
  }

  private static final class Limit implements ContainerRequestFilter {
    @Override
    public void filter(ContainerRequestContext request) {
      request.setEntityStream(
          new ParsedInput(new BoundedInput(request.getEntityStream(), MAX_BYTES)));
    }
  }
}
