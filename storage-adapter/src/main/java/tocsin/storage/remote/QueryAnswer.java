package tocsin.storage.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.rules.EvaluationException;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.remote.QuerySettings.PartialAnswers;
import tocsin.storage.remote.internal.RemoteErrors;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/// Decodes a response of the query API.
final class QueryAnswer {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// Thanos puts a prefix before a warning for each querier that passes it on.
    private static final Pattern ANNOTATION =
            Pattern.compile("(?:remote query warning \\([^)]*+\\): )*+PromQL ");

    private QueryAnswer() {}

    /// Returns the samples of a response from `server`.
    ///
    /// @throws IOException if it is not a response of the API, so that another server may do better
    /// @throws EvaluationException if the query failed or its result is partial
    static List<Sample> read(String server, Transport.Answer answer, PartialAnswers partial)
            throws IOException, EvaluationException {
        return result(data(server, answer, partial));
    }

    /// Like [#read], for a matrix. The samples of each series are in time order.
    static List<Sample> readMatrix(String server, Transport.Answer answer, PartialAnswers partial)
            throws IOException, EvaluationException {
        JsonNode data = data(server, answer, partial);
        if (!data.path("resultType").asText().equals("matrix")) {
            throw new EvaluationException(server + ": the result is not a matrix");
        }
        var samples = new ArrayList<Sample>();
        for (JsonNode series : data.path("result")) {
            Labels labels = labels(series.path("metric"));
            int first = samples.size();
            for (String kind : List.of("values", "histograms")) {
                for (JsonNode pair : series.path(kind)) {
                    samples.add(sample(labels, pair));
                }
            }
            samples.subList(first, samples.size())
                    .sort(Comparator.comparingLong(Sample::timestampMillis));
        }
        return samples;
    }

    private static JsonNode data(String server, Transport.Answer answer, PartialAnswers partial)
            throws IOException, EvaluationException {
        JsonNode root = parse(answer);
        if (!root.path("status").asText().equals("success")) {
            String failure = RemoteErrors.describe(answer.status(), answer.body());
            if (root.path("errorType").asText().isEmpty()) {
                throw new IOException(failure);
            }
            throw new EvaluationException(server + ": " + failure);
        }
        if (partial == PartialAnswers.FAIL) {
            requireComplete(server, root);
        }
        return root.path("data");
    }

    private static JsonNode parse(Transport.Answer answer) throws IOException {
        try {
            return JSON.readTree(answer.body());
        } catch (IOException e) {
            throw new IOException(
                    answer.status() / 100 == 2
                            ? "status "
                                    + answer.status()
                                    + " with invalid JSON: "
                                    + RemoteErrors.reason(answer.body())
                            : RemoteErrors.describe(answer.status(), answer.body()),
                    e);
        }
    }

    /// PromQL annotations do not indicate missing data. Any other warning may.
    private static void requireComplete(String server, JsonNode root) throws EvaluationException {
        if (root.path("isPartial").asBoolean()) {
            throw new EvaluationException(server + ": partial response: the server set isPartial");
        }
        for (JsonNode warning : root.path("warnings")) {
            if (!ANNOTATION.matcher(warning.asText()).lookingAt()) {
                throw new EvaluationException(
                        server + ": possibly partial response: " + warning.asText());
            }
        }
    }

    private static List<Sample> result(JsonNode data) throws EvaluationException, IOException {
        JsonNode result = data.path("result");
        return switch (data.path("resultType").asText()) {
            case "scalar" -> List.of(sample(Labels.EMPTY, result));
            case "vector" -> {
                var samples = new ArrayList<Sample>(result.size());
                for (JsonNode each : result) {
                    JsonNode pair = each.path(each.has("histogram") ? "histogram" : "value");
                    samples.add(sample(labels(each.path("metric")), pair));
                }
                yield samples;
            }
            default -> throw new EvaluationException("rule result is not a vector or scalar");
        };
    }

    private static Labels labels(JsonNode metric) {
        var labels = new LabelsBuilder();
        metric.properties().forEach(label -> labels.set(label.getKey(), label.getValue().asText()));
        return labels.build();
    }

    private static Sample sample(Labels labels, JsonNode pair) throws IOException {
        JsonNode value = pair.path(1);
        if (pair.size() != 2
                || !pair.path(0).isNumber()
                || !(value.isTextual() || value.isObject())) {
            throw new IOException(
                    "invalid sample of " + labels + ": expected a timestamp and a value");
        }
        long time = pair.path(0).decimalValue().movePointRight(3).longValue();
        try {
            return value.isObject()
                    ? new Sample(labels, time, 0, JsonHistogram.read(value))
                    : new Sample(labels, time, number(value.asText()));
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid sample of " + labels + ": " + e.getMessage(), e);
        }
    }

    static double number(String text) {
        return switch (text) {
            case "NaN" -> Double.NaN;
            case "+Inf", "Inf" -> Double.POSITIVE_INFINITY;
            case "-Inf" -> Double.NEGATIVE_INFINITY;
            default -> Double.parseDouble(text);
        };
    }
}
