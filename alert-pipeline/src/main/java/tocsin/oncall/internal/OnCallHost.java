package tocsin.oncall.internal;

/// What schedules and heartbeats need of a pipeline. `AlertPipeline.unwrap` returns it.
public interface OnCallHost {
    /// Replaces the escalation steps and schedules. The pipeline's configuration must be replaced
    /// next.
    void use(OnCallConfig onCall);

    /// The schedules and their overrides.
    Rosters rosters();

    /// Stores the alerts about heartbeats and schedules.
    Notices notices(String externalUrl);
}
