package tocsin.server.ui.alerts;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Ordering;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.page.Fields;

/// `/alerts/completions`: label names and values of the current alerts, for completing matchers.
@Path("/alerts/completions")
@Scoped(Scoping.CONFINED)
public final class CompletionsResource {
  private static final int MAX_COMPLETIONS = 10;

  private final Snapshots snapshots;

  public CompletionsResource(Snapshots snapshots) {
    this.snapshots = snapshots;
  }

  /// The values of `label` that contain `text`. Without a label, the label names and alert names
  /// that do.
  @GET
  public Response complete(@Context UriInfo uri) throws InterruptedException {
    String label = Fields.of(uri).get("label");
    String text = Search.lowerCase(Fields.of(uri).get("text"));
    String valuesOf = label.isEmpty() ? Labels.ALERT_NAME : label;
    Multiset<String> names = HashMultiset.create();
    Multiset<String> values = HashMultiset.create();
    for (ListedAlert alert : snapshots.latest().alerts()) {
      alert.labels().find(valuesOf).ifPresent(values::add);
      if (label.isEmpty()) {
        alert.labels().forEachLabel((name, _) -> names.add(name));
      }
    }
    var json = JsonNodeFactory.instance.arrayNode();
    for (var name : mostFrequent(names, text)) {
      json.addObject().put("label", name.getElement()).put("count", name.getCount());
    }
    for (var value : mostFrequent(values, text)) {
      json.addObject()
          .put("label", valuesOf)
          .put("value", value.getElement())
          .put("count", value.getCount());
    }
    return Response.ok(json.toString(), MediaType.APPLICATION_JSON_TYPE)
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }

  private static List<Multiset.Entry<String>> mostFrequent(Multiset<String> counts, String text) {
    return Ordering.from(LabelCounts.FREQUENT_FIRST)
        .leastOf(
            counts.entrySet().stream()
                .filter(each -> Search.lowerCase(each.getElement()).contains(text))
                .iterator(),
            MAX_COMPLETIONS);
  }
}
