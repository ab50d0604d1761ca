package tocsin.server.member.configuration;

import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Replication;

/// The replicated map `label-variables`: by member, the environment variables in its labels. Only
/// that member writes its entry, and the newest write wins.
public final class VariablesSchema implements MapSchema<String, VariablesSchema.Announcement> {
  private static final int VERSION = 1;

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

  @Override
  public String name() {
    return "label-variables";
  }

  @Override
  public Codec<String> keys() {
    return new Codec<>() {
      @Override
      public byte[] encode(String member) {
        return new FieldWriter(VERSION).text(member).bytes();
      }

      @Override
      public String decode(byte[] bytes) {
        var in = new FieldReader(bytes, VERSION);
        String member = in.text();
        in.end();
        return member;
      }
    };
  }

  @Override
  public Codec<Announcement> values() {
    return new Codec<>() {
      @Override
      public byte[] encode(Announcement value) {
        var out = new FieldWriter(VERSION).number(value.variables().size());
        new TreeMap<>(value.variables())
            .forEach((reference, variable) ->
                out.text(reference)
                    .fixed(variable.digest())
                    .number(variable.decision().round())
                    .flag(variable.decision().differs()));
        return out.instant(value.written()).bytes();
      }

      @Override
      public Announcement decode(byte[] bytes) {
        var in = new FieldReader(bytes, VERSION);
        var variables = new TreeMap<String, Variable>();
        for (int left = in.count(1); left > 0; left--) {
          variables.put(in.text(), new Variable(in.fixed(), new Decision(in.number(), in.flag())));
        }
        var value = new Announcement(variables, in.instant());
        in.end();
        return value;
      }
    };
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Instant expiresAt(String member, Announcement value) {
    return value.written().plus(Replication.LONGEST_ABSENCE);
  }
}
