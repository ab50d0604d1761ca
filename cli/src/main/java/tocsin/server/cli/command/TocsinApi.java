package tocsin.server.cli.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;

import tocsin.server.cli.command.HttpCalls.Answer;
import tocsin.server.cli.output.Json;

/// Tocsin's own API.
public final class TocsinApi {
    private static final String BASE = "/api/tocsin/v1";

    private final HttpCalls http;

    TocsinApi(HttpCalls http) {
        this.http = http;
    }

    public JsonNode get(String path) {
        return json(http.get(BASE + path));
    }

    public JsonNode post(String path) {
        return json(http.postJson(BASE + path, ""));
    }

    public JsonNode post(String path, JsonNode body) {
        return json(http.postJson(BASE + path, body.toString()));
    }

    public JsonNode delete(String path) {
        return json(http.delete(BASE + path));
    }

    private static JsonNode json(Answer answer) {
        JsonNode node;
        try {
            node = Json.MAPPER.readTree(answer.body());
        } catch (JsonProcessingException e) {
            if (!answer.isSuccess()) {
                throw refused(answer, answer.body().strip());
            }
            throw new CommandException("the server's answer is no JSON: " + e.getOriginalMessage());
        }
        if (!answer.isSuccess()) {
            throw refused(answer, node.path("error").asText(answer.body().strip()));
        }
        return node;
    }

    private static CommandException refused(Answer answer, String why) {
        return new CommandException("the server answered " + answer.status() + ": " + why);
    }
}
