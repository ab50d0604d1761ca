package tocsin.server.member.configuration;

import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.Replication;

/// The replicated map `label-variables`: by member, the environment variables in its labels. Only
/// that member writes its entry, and the newest write wins.
public final class VariablesSchema {
  public static final MapSchema<String, Announcement> MAP =
      MapSchema.of(
              "label-variables",
              Sync.BACKGROUND,
              Codec.text(1),
              Codec.of(1, VariablesSchema::write, VariablesSchema::read))
          .expiring((_, value) -> value.written().plus(Replication.LONGEST_ABSENCE));

  /// One member's entry.
  ///
  /// @param variables by reference, such as `${ZONE}`
  public record Announcement(Map<String, Variable> variables, Instant written) {
    /// Copies the variables.
    public Announcement {
      variables = Map.copyOf(variables);
    }
  }

  /// What one member knows of a variable.
  ///
  /// @param digest a hash of the member's value, which itself is not sent
  public record Variable(long digest, Decision decision) {}

  /// Whether a variable differs between members.
  ///
  /// @param round grows with each change; 0 until members have compared their values
  public record Decision(long round, boolean differs) {
    static final Decision NONE = new Decision(0, false);
    static final Decision ASSUMED_TO_DIFFER = new Decision(0, true);

    /// The greatest decision is in force.
    static final Comparator<Decision> ORDER =
        Comparator.comparingLong(Decision::round).thenComparing(Decision::differs);

    boolean isCompared() {
      return round > 0;
    }

    Decision afterComparison(boolean differ) {
      return isCompared() && differs == differ ? this : new Decision(round + 1, differ);
    }
  }

  private VariablesSchema() {}

  private static void write(FieldWriter out, Announcement value) {
    out.map(
        value.variables(),
        (reference, variable) -> {
          out.text(reference).fixed(variable.digest());
          out.number(variable.decision().round()).flag(variable.decision().differs());
        });
    out.instant(value.written());
  }

  private static Announcement read(FieldReader in) {
    return new Announcement(
        in.map(in::text, () -> new Variable(in.fixed(), new Decision(in.number(), in.flag()))),
        in.instant());
  }
}
