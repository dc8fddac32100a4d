package io.carillon.net.http;

import io.carillon.loop.AnyThread;
import io.carillon.metrics.Readiness;
import io.carillon.text.Json;
import java.util.List;
import java.util.function.Supplier;

/**
 * The pages for liveness and readiness, answered from memory.
 *
 * @param standing what stands still in this process so that only a restart helps; empty if it lives
 */
@AnyThread
record HealthPages(Supplier<List<String>> standing, Readiness readiness) {

    HttpAnswer live() {
        return answer("live", standing.get(), List.of());
    }

    HttpAnswer ready() {
        return answer("ready", readiness.reasons(), readiness.warnings());
    }

    HttpAnswer cluster() {
        return answer("available", readiness.clusterProblems(), List.of());
    }

    private static HttpAnswer answer(String status, List<String> reasons, List<String> warnings) {
        boolean well = reasons.isEmpty();
        StringBuilder body =
                new StringBuilder("{\"status\":\"" + (well ? "" : "not ") + status + "\"");
        add("reasons", reasons, body);
        add("warnings", warnings, body);
        return new HttpAnswer(well ? 200 : 503, "application/json", body.append("}\n").toString());
    }

    private static void add(String name, List<String> texts, StringBuilder body) {
        if (texts.isEmpty()) {
            return;
        }
        body.append(",\"").append(name).append("\":[");
        for (int i = 0; i < texts.size(); i++) {
            body.append(i == 0 ? "" : ",");
            Json.quote(texts.get(i), body);
        }
        body.append(']');
    }
}
