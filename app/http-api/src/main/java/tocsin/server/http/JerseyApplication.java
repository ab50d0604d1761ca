package tocsin.server.http;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.dropwizard.jersey.jackson.JacksonFeature;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import org.glassfish.jersey.CommonProperties;
import org.glassfish.jersey.internal.inject.AbstractBinder;
import org.glassfish.jersey.internal.inject.Providers;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.ServerProperties;

/// Jersey with only the features that Tocsin uses. Dropwizard's configuration generates a class for
/// each resource, and analyses all of them a second time for a log line, at every start.
final class JerseyApplication {
  private JerseyApplication() {}

  /// @param components resources, filters and providers
  static ResourceConfig of(List<Object> components, ObjectMapper json) {
    var config = new ResourceConfig();
    config.property(ServerProperties.WADL_FEATURE_DISABLE, true);
    config.property(CommonProperties.FEATURE_AUTO_DISCOVERY_DISABLE, true);
    config.property(CommonProperties.METAINF_SERVICES_LOOKUP_DISABLE, true);
    // These are the providers for XML, images and MIME data sources.
    config.property(CommonProperties.PROVIDER_DEFAULT_DISABLE, "ALL");
    // The resources are the same in every installation, so it is enough that tests check them.
    config.property(
        ServerProperties.RESOURCE_VALIDATION_DISABLE,
        !JerseyApplication.class.desiredAssertionStatus());
    config.property(ServerProperties.RESPONSE_SET_STATUS_OVER_SEND_ERROR, true);
    config.property(ServerProperties.LOCATION_HEADER_RELATIVE_URI_RESOLUTION_DISABLED, true);
    config.register(new JacksonFeature(json));
    var resources = new ArrayList<Object>();
    for (Object component : components) {
      if (Providers.isProvider(component.getClass())) {
        config.register(component);
      } else {
        config.register(component.getClass());
        resources.add(component);
      }
    }
    return config.register(
        new AbstractBinder() {
          @Override
          protected void configure() {
            resources.forEach(resource -> bind(resource).to((Type) resource.getClass()));
          }
        });
  }
}
