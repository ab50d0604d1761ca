package tocsin.storage.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.rules.EvaluationException;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.remote.QuerySettings.PartialAnswers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Decodes a response of the instant query API.
final class QueryAnswer {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_EXCERPT = 200;

    private QueryAnswer() {}

    static List<Sample> read(Transport.Answer answer, PartialAnswers partial)
            throws IOException, EvaluationException {
        JsonNode root;
        try {
            root = JSON.readTree(answer.body());
        } catch (IOException e) {
            throw new IOException(
                    "status " + answer.status() + " with invalid JSON: " + shown(answer), e);
        }
        if (root == null || !root.path("status").asText().equals("success")) {
            String type = root == null ? "" : root.path("errorType").asText();
            String error = root == null ? "" : root.path("error").asText();
            if (type.isEmpty()) {
                throw new IOException("status " + answer.status() + ": " + shown(answer));
            }
            throw new EvaluationException(type + ": " + error);
        }
        if (root.path("isPartial").asBoolean() && partial == PartialAnswers.FAIL) {
            throw new EvaluationException("partial response: the server set isPartial");
        }
        complete(root.path("warnings"), partial);
        return result(root.path("data"));
    }

    private static String shown(Transport.Answer answer) {
        String text = new String(answer.body(), StandardCharsets.UTF_8);
        return text.length() <= MAX_EXCERPT ? text : text.substring(0, MAX_EXCERPT) + "…";
    }

    /// PromQL annotations do not indicate missing data. Any other warning may.
    private static void complete(JsonNode warnings, PartialAnswers partial)
            throws EvaluationException {
        for (JsonNode warning : warnings) {
            boolean remark = warning.asText().startsWith("PromQL ");
            if (!remark && partial == PartialAnswers.FAIL) {
                throw new EvaluationException("possibly partial response: " + warning.asText());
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
