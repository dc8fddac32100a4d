package io.carillon.simulation.random.workload;

import static io.carillon.simulation.random.history.Timeline.NEVER;

import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.random.check.DeliveryCheck;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Clients;
import io.carillon.simulation.random.client.Connection;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.Inbox;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RareState;
import io.carillon.simulation.random.history.RunContext;
import java.util.ArrayList;
import java.util.List;

/**
 * An offline archive session outgrows its share of the disk budget. If it has acknowledged messages
 * before, it loses nothing. Otherwise it loses only its oldest messages, and the reported gap has
 * their number.
 */
public final class DiskBudget implements Workload {
    private static final int SHARE_BYTES = 64 << 20;
    private static final int IMAGE_BYTES = 1_000_000;
    private static final int IMAGES = 90;

    private final RunContext run;
    private final Client camera;
    private final Client archive;
    private final int budgetBytes;
    private final boolean working;
    private long firstReceivedAt = NEVER;
    private boolean hasLeft;
    private final List<Published> thumbnails = new ArrayList<>();
    private final List<Published> images = new ArrayList<>();

    public DiskBudget(RunContext run, Clients clients) {
        this.run = run;
        budgetBytes = run.settings.draw("storage.queueBudget", 16 << 20, 16 << 20, 256 << 20);
        camera = clients.observer("camera");
        camera.options.window = 2;
        archive = clients.observer("archive").subscribe("images", QoS.AT_LEAST_ONCE);
        working = run.plan.pick("archive works", false, true);
        if (working) {
            run.limitedFilters.add("images");
        }
    }

    @Override
    public void start() {
        leaveIfDue();
        run.repeat(
                150,
                () -> {
                    leaveIfDue();
                    if (images.size() < IMAGES && camera.canPublish()) {
                        Published image =
                                camera.publish(
                                        run.newMessage(
                                                "images",
                                                QoS.EXACTLY_ONCE,
                                                hasLeft ? IMAGE_BYTES : 100));
                        (hasLeft ? images : thumbnails).add(image);
                    }
                });
    }

    /** A working archive leaves once its first acknowledgement has had time to be stored. */
    private void leaveIfDue() {
        if (hasLeft) {
            return;
        }
        List<Published> received =
                thumbnails.stream().filter(archive.session().inbox::has).toList();
        if (!received.isEmpty() && firstReceivedAt == NEVER) {
            firstReceivedAt = run.now();
        }
        if (!working
                || (!received.isEmpty() && received.getLast().sentAt > firstReceivedAt + 500)) {
            hasLeft = true;
            archive.goOffline(Connection.End.DISCONNECT, NEVER);
        }
    }

    @Override
    public void check(Findings findings) {
        Inbox inbox = archive.session().inbox;
        new DeliveryCheck(run, findings, archive.id, inbox).inOrder(_ -> true);
        List<Published> lost =
                images.stream().filter(image -> image.mustArrive() && !inbox.has(image)).toList();
        if (lost.isEmpty()) {
            return;
        }
        if (working) {
            findings.report(
                    Check.P1_LOSS, archive, "lost", lost.getLast(), "although it was working");
            return;
        }
        findings.reach(RareState.LOSS_BY_CUT_BACK);
        long gap =
                run.await(
                                () ->
                                        run.onLeader(
                                                archive.id,
                                                shards ->
                                                        shards.admin(
                                                                archive.id,
                                                                leader ->
                                                                        leader.describe(
                                                                                List.of(archive.id),
                                                                                _ -> false))))
                        .getFirst()
                        .gap()
                        .messages();
        long kept = images.stream().filter(inbox::has).count();
        if (gap < lost.size() || (kept + 1) * IMAGE_BYTES < SHARE_BYTES) {
            findings.report(
                    Check.P1_LOSS,
                    archive,
                    "kept",
                    kept,
                    "and lost",
                    lost.size(),
                    "up to",
                    lost.getLast(),
                    "with a gap of",
                    gap);
        } else if ((long) images.size() * IMAGE_BYTES < SHARE_BYTES + budgetBytes / 2) {
            findings.report(Check.P1_LOSS, archive, "lost", lost.getLast(), "within the budget");
        }
    }
}
