package tocsin.mesh.swim;

import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;

import java.util.regex.Pattern;

/// A membership update about one member.
///
/// @param address its `host:port`
/// @param incarnation raised only by the member itself, at a restart or to refute a suspicion
/// @param by the member that reports it as suspect or dead; otherwise empty
public record Claim(String name, String address, long incarnation, Standing standing, String by) {

    private static final int LONGEST = 512;
    private static final Pattern ADDRESS = Pattern.compile("[^\\s/]+:[0-9]{1,5}");

    /// Validates the fields.
    public Claim {
        if (name.isEmpty() || name.length() > LONGEST || address.length() > LONGEST) {
            throw new IllegalArgumentException("invalid length of a member's name or address");
        }
        if (!ADDRESS.matcher(address).matches() || port(address) > 0xffff) {
            throw new IllegalArgumentException("invalid member address, expected host:port");
        }
        if (by.length() > LONGEST) {
            throw new IllegalArgumentException("the reporting member's name is too long");
        }
        if (incarnation < 0 || incarnation == Long.MAX_VALUE) {
            throw new IllegalArgumentException("invalid incarnation: " + incarnation);
        }
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    static Claim alive(String name, String address, long incarnation) {
        return new Claim(name, address, incarnation, Standing.ALIVE, "");
    }

    /// Returns an update with the same incarnation and another status.
    Claim accused(Standing accusedOf, String accuser) {
        return new Claim(name, address, incarnation, accusedOf, accuser);
    }

    /// Whether this supersedes `known`: by a higher incarnation, or else by a later status. The
    /// order is total, so members converge whatever they receive first.
    boolean beats(Claim known) {
        return incarnation != known.incarnation
                ? incarnation > known.incarnation
                : standing.compareTo(known.standing) > 0;
    }

    void write(FieldWriter out) {
        out.text(name).text(address).number(incarnation).number(standing.code()).text(by);
    }

    static Claim read(FieldReader in) {
        return new Claim(in.text(), in.text(), in.number(), Standing.of(in.number()), in.text());
    }
}
