package tocsin.notify;

import java.util.Set;
import java.util.function.Supplier;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;

/// What people have done about a group, as far as delivery needs it.
public interface Responses {
  /// Notes the alerts that have joined a taken group, before their steps start.
  void cover(Flush flush, Supplier<Set<Fingerprint>> unmuted);

  /// [Notification#RESPONDERS] and [Notification#NOTE], if the group has them.
  Labels annotations(Flush flush);
}
