package tocsin.config.lint;

import tocsin.routing.RouteSpec;
import tocsin.yaml.YamlNode;

import java.util.List;

/// A route and its place in a file.
public record WrittenRoute(RouteSpec spec, YamlNode at, List<WrittenRoute> children) {}
