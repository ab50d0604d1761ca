package tocsin.incident;

/// Identifies an incident by group key and receiver.
public record IncidentKey(String group, String receiver) {}
