package tocsin.config;

import tocsin.config.RoutingFragment.Source;
import tocsin.config.internal.TeamAccess;
import tocsin.config.internal.TeamRoutesReader;
import tocsin.config.internal.TeamRoutesReader.Read;
import tocsin.labels.Scope;
import tocsin.yaml.Problems;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads the routing of teams beside one `alertmanager.yml`. Teams are less trusted than that file:
/// they cannot use the server's files or variables, nor its AWS role or proxy unless they are
/// allowed to.
public final class FragmentReader {
    private final TeamRoutesReader reader;

    FragmentReader(TeamRoutesReader reader) {
        this.reader = reader;
    }

    /// The implementation, if it has this type of an `internal` package.
    public <T> T unwrap(Class<T> type) {
        return type.cast(reader);
    }

    /// Whether another reader lets a team use the same parts of the server's environment.
    public boolean allowsTheSame(FragmentReader other, Optional<Scope> team) {
        return reader.allowsTheSame(other.reader, team);
    }

    /// Whether a team's groups may have `source_tenants`.
    public boolean allowsSourceTenants(Optional<Scope> team) {
        return reader.allowsSourceTenants(team);
    }

    /// Parses a fragment. If it is invalid, problems are added and the result is empty.
    ///
    /// @param templates the texts that the `templates` of a standalone fragment can name
    /// @param problems must be empty
    public Optional<RoutingFragment> read(
            Source source, String text, Map<String, String> templates, Problems problems) {
        return reader.read(source, text, templates, problems).map(Read::routing);
    }

    /// Parses a fragment, and gives `sections` the team's `on_call` and `outbox`.
    public Optional<RoutingFragment> read(
            Source source,
            String text,
            Map<String, String> templates,
            Problems problems,
            Consumer<Object> sections) {
        Optional<Read> read = reader.read(source, text, templates, problems);
        read.map(Read::onCall).ifPresent(sections);
        return read.map(Read::routing);
    }

    /// The same for a fragment that has the server's templates and `global` even if it is
    /// standalone.
    public Optional<RoutingFragment> readInheriting(
            Source source, String text, Problems problems, Consumer<Object> sections) {
        Optional<Read> read = reader.readInheriting(source, text, problems);
        read.map(Read::onCall).ifPresent(sections);
        return read.map(Read::routing);
    }

    /// Gives `sections` the `on_call` and `outbox` that are stored beside a standalone fragment,
    /// unless problems are added.
    public void readOnCall(
            RoutingFragment routing,
            String file,
            String text,
            Problems problems,
            Consumer<Object> sections) {
        reader.readOnCall(routing, file, text, problems).ifPresent(sections);
    }

    FragmentReader allowing(TeamAccess access) {
        return new FragmentReader(reader.allowing(access));
    }
}
