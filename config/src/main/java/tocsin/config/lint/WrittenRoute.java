package tocsin.config.lint;

import java.util.List;
import tocsin.routing.RouteSpec;
import tocsin.yaml.YamlNode;

/// A route and its place in a file.
public record WrittenRoute(RouteSpec spec, YamlNode at, List<WrittenRoute> children) {}
