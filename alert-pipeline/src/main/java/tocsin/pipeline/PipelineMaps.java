package tocsin.pipeline;

import java.time.Instant;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool;
import tocsin.alerts.AlertKey;
import tocsin.alerts.AlertSchema;
import tocsin.dispatch.GroupKey;
import tocsin.dispatch.GroupSchema;
import tocsin.dispatch.GroupState;
import tocsin.events.EventKey;
import tocsin.events.EventRecord;
import tocsin.events.EventSchema;
import tocsin.incident.AckSchema;
import tocsin.incident.Acknowledgement;
import tocsin.incident.Incident;
import tocsin.incident.IncidentKey;
import tocsin.incident.IncidentSchema;
import tocsin.incident.Note;
import tocsin.incident.NoteSchema;
import tocsin.incident.TakingSchema;
import tocsin.incident.continuity.UptimeSchema;
import tocsin.inhibit.ChoiceSchema;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.nflog.LogKey;
import tocsin.nflog.LogSchema;
import tocsin.nflog.SharedEntry;
import tocsin.notify.Claim;
import tocsin.notify.ClaimSchema;
import tocsin.notify.Notification;
import tocsin.notify.SenderStatusSchema;
import tocsin.oncall.OverrideSchema;
import tocsin.oncall.ShiftOverride;
import tocsin.outbox.IntegrationId;
import tocsin.outbox.OutboxEntry;
import tocsin.outbox.OutboxSchema;
import tocsin.outbox.Pause;
import tocsin.outbox.PauseSchema;
import tocsin.receipt.Receipt;
import tocsin.receipt.ReceiptSchema;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.silence.Silence;
import tocsin.silence.SilenceSchema;

/// The replicated maps of a pipeline, except those of late samples.
record PipelineMaps(
    ReplicatedMap<String, Silence> silences,
    ReplicatedMap<LogKey, SharedEntry> log,
    ReplicatedMap<AlertKey, Alert> alerts,
    ReplicatedMap<Fingerprint, Acknowledgement> acks,
    ReplicatedMap<IncidentKey, Incident> incidents,
    ReplicatedMap<String, ShiftOverride> overrides,
    ReplicatedMap<String, SenderStatusSchema.SenderStatus> shifts,
    ReplicatedMap<LogKey, Claim> claims,
    ReplicatedMap<LogKey, OutboxEntry> outbox,
    ReplicatedMap<IntegrationId, Pause> pauses,
    ReplicatedMap<String, Receipt> receipts,
    ReplicatedMap<Fingerprint, ChoiceSchema.Choice> choices,
    ReplicatedMap<Instant, UptimeSchema.Period> uptime,
    ReplicatedMap<GroupKey, GroupState> groups,
    ReplicatedMap<LogKey, Notification> deferred,
    ReplicatedMap<IncidentKey, TakingSchema.Entry> takings,
    ReplicatedMap<String, Note> notes,
    ReplicatedMap<EventKey, EventRecord> events) {
  static PipelineMaps open(
      Replication replication, PipelineSettings settings, AlertPool pool, EventLoop loop) {
    return new PipelineMaps(
        replication.open(SilenceSchema.of(settings.retention()), loop),
        replication.open(LogSchema.MAP, loop),
        replication.open(AlertSchema.of(settings.keepResolved(), pool), loop),
        replication.open(AckSchema.of(settings.retention()), loop),
        replication.open(IncidentSchema.of(settings.retention()), loop),
        replication.open(OverrideSchema.MAP, loop),
        replication.open(SenderStatusSchema.MAP, loop),
        replication.open(ClaimSchema.MAP, loop),
        replication.open(OutboxSchema.MAP, loop),
        replication.open(PauseSchema.MAP, loop),
        replication.open(ReceiptSchema.MAP, loop),
        replication.open(ChoiceSchema.MAP, loop),
        replication.open(UptimeSchema.MAP, loop),
        replication.open(GroupSchema.MAP, loop),
        replication.open(DeferredSchema.MAP, loop),
        replication.open(TakingSchema.MAP, loop),
        replication.open(NoteSchema.MAP, loop),
        replication.open(EventSchema.MAP, loop));
  }
}
