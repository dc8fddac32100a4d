package io.carillon.simulation.random.workload;

import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.random.check.ConnectionCheck;
import io.carillon.simulation.random.check.DeliveryCheck;
import io.carillon.simulation.random.check.QueueModel;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Clients;
import io.carillon.simulation.random.client.Connection;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.RunContext;
import org.jspecify.annotations.Nullable;

/** A device whose link drops to 2,400 bit/s and a round trip of two seconds during a transfer. */
public final class RemoteDevice implements Workload {
    private static final int KEEP_ALIVE_MILLIS = 10_000;
    private static final int NARROW_MILLIS = 25_000;

    private final RunContext run;
    private final Client device;
    private final Client backend;
    private final QoS qos;
    private final boolean uploads;
    private final boolean paced;
    private @Nullable Connection narrowed;
    private long narrowedAt;

    public RemoteDevice(RunContext run, Clients clients) {
        this.run = run;
        qos = Workload.drawQos(run.plan, "remote");
        // A configured window has no limit in bytes.
        uploads = run.plan.chance("remote uploads", 40) || run.settings.has("mqtt.maxInflight");
        // The simulated path buffers a whole download, so only acknowledgements show its speed.
        paced = run.settings.draw("listeners.tcp.paceByAcknowledgements", true, false, false);
        device = clients.observer("remote").subscribe("remote/down", qos);
        device.options.keepAliveSeconds = KEEP_ALIVE_MILLIS / 1_000;
        if (run.plan.chance("remote is clean", 50)) {
            device.options.expirySeconds = 0;
        }
        backend = clients.observer("remote-backend").subscribe("remote/up", qos);
        backend.options.window = 30;
    }

    /** Starts a transfer that takes longer than two keep-alives; false if that is not possible. */
    public boolean narrowLink() {
        if (narrowed != null || !device.isServed() || !backend.isServed()) {
            return false;
        }
        Connection connection = device.connection();
        narrowed = connection;
        narrowedAt = run.now();
        run.trace.add("FAULT", connection, "has a narrow link");
        connection.impair(NARROW_MILLIS);
        connection.slowestPingMillis = 0;
        connection.socket.shape(1_000, 300);
        run.world.in(NARROW_MILLIS, () -> connection.socket.shape(1, 0));
        if (uploads) {
            device.publish(run.newMessage("remote/up", qos, 7_000));
        } else {
            while (backend.canPublish()) {
                backend.publish(run.newMessage("remote/down", qos, 250));
            }
        }
        return true;
    }

    @Override
    public void check(Findings findings) {
        DeliveryCheck.subscriber(run, findings, device, QueueModel.LOSSLESS);
        DeliveryCheck.subscriber(run, findings, backend, QueueModel.LOSSLESS);
        if (narrowed == null
                || !run.timeline.isCalm(
                        narrowedAt - ConnectionCheck.AFTERMATH_MILLIS,
                        Math.min(narrowed.endedAt, run.now()))) {
            return;
        }
        if (narrowed.end != null) {
            findings.report(Check.SLOW_LINK, narrowed, "made progress, but ended:", narrowed.end);
        } else if (paced && !uploads && narrowed.slowestPingMillis > KEEP_ALIVE_MILLIS) {
            findings.report(
                    Check.SLOW_LINK,
                    narrowed,
                    "waited for PINGRESP:",
                    narrowed.slowestPingMillis,
                    "ms");
        }
    }
}
