package io.carillon.admin;

import io.carillon.admin.explain.Explainer;
import io.carillon.admin.trace.Traces;
import io.carillon.admin.trace.TrafficHistory;
import io.carillon.admin.trace.TrafficMeter;
import io.carillon.api.Refused;
import io.carillon.api.between.FollowMessage;
import io.carillon.api.between.MeasureTraffic;
import io.carillon.api.between.MessagePath;
import io.carillon.api.between.ReadTrace;
import io.carillon.api.between.Traced;
import io.carillon.api.between.Traffic;

/** Tells why a message does or does not arrive here, and what goes on. Calls block. */
public record Diagnosis(
        Explainer explainer, Traces traces, TrafficMeter meter, TrafficHistory history) {

    MessagePath follow(FollowMessage question) throws Refused {
        return explainer.follow(question.getMessage());
    }

    Traced read(ReadTrace question) throws Refused {
        return traces.read(question);
    }

    Traffic measure(MeasureTraffic question) throws Refused {
        return meter.measure(question);
    }
}
