package tocsin.storage.remote;

import tocsin.labels.Matcher;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryLimitException;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Printer;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expression;
import tocsin.rules.Expressions;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.promql.Selectors;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/// Expressions evaluated by a server with Prometheus's HTTP API. Syntax is checked locally, so rule
/// files load without the network.
///
/// Connection failures, 5xx and 429 fail over to the next server; query errors are final. A failure
/// is never an empty result.
public final class RemoteExpressions implements Expressions {
    private static final Map<String, String> HEADERS =
            Map.of(
                    "Content-Type",
                    "application/x-www-form-urlencoded",
                    "Accept",
                    "application/json");

    /// Without this parameter, VictoriaMetrics evaluates 30 s before the requested time. Other
    /// servers ignore it.
    private static final String NO_CACHE = "&nocache=1";

    /// The size of parsed JSON, as a multiple of its text.
    private static final long PARSED_SIZE = 10;

    private final QuerySettings settings;
    private final MemoryPool memory;
    private final Transport transport;
    private final ParserOptions syntax;

    /// Expressions that the servers evaluate.
    public RemoteExpressions(QuerySettings settings, Transport transport, ParserOptions syntax) {
        this(settings, transport, syntax, MemoryBudget.unlimited().pool(MemoryUse.RULE_EVALUATION));
    }

    /// Expressions whose responses count against a memory pool while they are parsed.
    public RemoteExpressions(
            QuerySettings settings, Transport transport, ParserOptions syntax, MemoryPool memory) {
        this.memory = memory;
        this.settings = settings;
        this.transport = transport;
        this.syntax = syntax;
    }

    @Override
    public Expression compile(String text) {
        Expr expression = Parser.parse(text, syntax);
        return new Remote(Printer.print(expression), Selectors.of(expression));
    }

    private final class Remote implements Expression {
        private final String query;
        private final List<List<Matcher>> selectors;

        Remote(String query, List<List<Matcher>> selectors) {
            this.query = query;
            this.selectors = selectors;
        }

        @Override
        public List<List<Matcher>> selectors() {
            return selectors;
        }

        @Override
        public String canonical() {
            return query;
        }

        @Override
        public List<Sample> evaluate(long atMillis) throws EvaluationException {
            byte[] form = form(atMillis).getBytes(StandardCharsets.UTF_8);
            var failures = new StringBuilder();
            for (URI server : settings.servers()) {
                try {
                    Transport.Answer answer =
                            transport.post(
                                    StorageUrls.resolve(server, "api/v1/query", null),
                                    HEADERS,
                                    form,
                                    settings.timeout());
                    if (answer.status() / 100 != 5 && answer.status() != 429) {
                        return parse(answer);
                    }
                    failure(failures, server, "status " + answer.status());
                } catch (IOException e) {
                    if (e.getCause() instanceof MemoryLimitException limit) {
                        throw tooLarge(limit);
                    }
                    failure(failures, server, String.valueOf(e.getMessage()));
                }
            }
            throw new EvaluationException("query failed on all servers: " + failures);
        }

        private List<Sample> parse(Transport.Answer response)
                throws IOException, EvaluationException {
            try (MemoryLease lease = memory.lease()) {
                lease.grow(PARSED_SIZE * response.body().length);
                return QueryAnswer.read(response, settings.partial());
            } catch (MemoryLimitException e) {
                throw tooLarge(e);
            }
        }

        private String form(long atMillis) {
            return "query="
                    + URLEncoder.encode(query, StandardCharsets.UTF_8)
                    + "&time="
                    + BigDecimal.valueOf(atMillis, 3).toPlainString()
                    + "&timeout="
                    + settings.timeout().toMillis()
                    + "ms"
                    + NO_CACHE;
        }
    }

    private static EvaluationException tooLarge(MemoryLimitException cause) {
        return new EvaluationException("the result is too large: " + cause.getMessage(), cause);
    }

    private static void failure(StringBuilder failures, URI server, String reason) {
        failures.append(failures.isEmpty() ? "" : "; ")
                .append(Transport.shown(server))
                .append(": ")
                .append(reason);
    }
}
