package io.carillon.simulation.random.workload;

import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.random.check.Baseline;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.plan.Plan;

/** A way of using the broker in a run. Its constructor adds its settings and clients. */
public interface Workload {
    /** Runs once the nodes are ready, before any client connects. */
    default void prepare() {}

    /** Begins its activity, which ends with {@link RunContext#active}. */
    default void start() {}

    /** Runs once all faults are repaired and every publisher has its responses. */
    default void finish() {}

    /** How long a backlog may take to drain at the speed that the settings allow. */
    default long drainMillis() {
        return 0;
    }

    /** Checks the history. It is repeated while messages may still be in flight. */
    default void check(Findings findings) {}

    /** Runs and judges operations that would invalidate the history, such as a restore. */
    default void exercise() {}

    /** Deletes what it has stored, other than sessions. */
    default void cleanUp() {}

    /** The internal queues that outlast {@link #cleanUp}. */
    default Baseline.Queues queues() {
        return new Baseline.Queues(0, 0);
    }

    /** All receivers share the topics below {@code data}, so that their features interact. */
    static String drawFilter(Plan plan, String receiver) {
        return plan.pick(receiver + " filter", "data/#", "data/+", "data/+", "data/0", "+/1");
    }

    static QoS drawQos(Plan plan, String receiver) {
        return plan.pick(receiver + " QoS", QoS.AT_LEAST_ONCE, QoS.EXACTLY_ONCE, QoS.EXACTLY_ONCE);
    }
}
