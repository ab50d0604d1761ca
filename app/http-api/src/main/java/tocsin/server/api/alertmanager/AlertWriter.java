package tocsin.server.api.alertmanager;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.common.collect.Lists;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.HexFormat;
import java.util.List;
import tocsin.alert.Alert;
import tocsin.json.GoJson;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.pipeline.AlertStatus;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.GroupView;
import tocsin.server.member.services.BatchedList;

/// Streams lists of alerts and groups as the pipeline produces them.
final class AlertWriter {
  private final JsonGenerator json;

  private AlertWriter(JsonGenerator json) {
    this.json = json;
  }

  static Response alerts(BatchedList<AlertView> alerts) {
    return answer(alerts, AlertWriter::alert);
  }

  static Response groups(BatchedList<GroupView> groups) {
    return answer(groups, AlertWriter::group);
  }

  /// Writes one element of a list.
  @FunctionalInterface
  private interface Each<T> {
    void write(AlertWriter writer, T item) throws IOException;
  }

  private static <T> Response answer(BatchedList<T> items, Each<T> each) {
    StreamingOutput stream =
        out -> GoJson.ALERTMANAGER.write(out, json -> new AlertWriter(json).all(items, each));
    return Response.ok(stream, MediaType.APPLICATION_JSON_TYPE).build();
  }

  private <T> void all(BatchedList<T> items, Each<T> each) throws IOException {
    json.writeStartArray();
    try {
      for (List<T> part = items.next(); !part.isEmpty(); part = items.next()) {
        for (T item : part) {
          each.write(this, item);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw (IOException) new InterruptedIOException("stopped").initCause(e);
    }
    json.writeEndArray();
    json.writeRaw('\n');
  }

  private void alert(AlertView view) throws IOException {
    Alert alert = view.alert();
    json.writeStartObject();
    labels("annotations", alert.annotations());
    json.writeStringField("endsAt", Timestamps.format(alert.endsAt(), alert.offsets().end()));
    json.writeStringField(
        "fingerprint", HexFormat.of().toHexDigits(alert.labels().fingerprintBits()));
    json.writeArrayFieldStart("receivers");
    for (String name : view.receivers()) {
      receiver(name);
    }
    json.writeEndArray();
    json.writeStringField("startsAt", Timestamps.format(alert.startsAt(), alert.offsets().start()));
    status(view.status());
    json.writeStringField("updatedAt", Timestamps.format(alert.updatedAt()));
    if (!alert.generatorUrl().isEmpty()) {
      json.writeStringField("generatorURL", alert.generatorUrl());
    }
    labels("labels", alert.labels());
    json.writeEndObject();
  }

  private void receiver(String name) throws IOException {
    json.writeStartObject();
    json.writeStringField("name", name);
    json.writeEndObject();
  }

  private void status(AlertStatus status) throws IOException {
    json.writeObjectFieldStart("status");
    strings("inhibitedBy", Lists.transform(status.inhibitedBy(), Fingerprint::toString));
    strings("mutedBy", status.mutedBy());
    strings("silencedBy", status.silencedBy());
    json.writeStringField("state", status.state().word());
    json.writeEndObject();
  }

  private void strings(String field, List<String> values) throws IOException {
    json.writeArrayFieldStart(field);
    for (String value : values) {
      json.writeString(value);
    }
    json.writeEndArray();
  }

  private void labels(String field, Labels labels) throws IOException {
    json.writeObjectFieldStart(field);
    for (int i = 0; i < labels.size(); i++) {
      json.writeStringField(labels.name(i), labels.value(i));
    }
    json.writeEndObject();
  }

  private void group(GroupView group) throws IOException {
    json.writeStartObject();
    json.writeArrayFieldStart("alerts");
    for (AlertView alert : group.alerts()) {
      alert(alert);
    }
    json.writeEndArray();
    labels("labels", group.labels());
    json.writeFieldName("receiver");
    receiver(group.receiver());
    labels("routeLabels", group.routeLabels());
    json.writeEndObject();
  }
}
