package io.carillon.cluster.scaling;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.ownership.intent.ScalingRequest;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a {@link RequestStore} in the background, one reading at a time, since a disk may hang.
 * What can't be read is told in the log, and asks for nothing new. Any thread.
 */
public final class RequestReader implements OperatorRequests {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node.cluster");

    private final RequestStore requests;
    private final Executor background;
    private final AtomicBoolean reading = new AtomicBoolean();
    private volatile String problem = "";

    public RequestReader(RequestStore requests, Executor background) {
        this.background = background;
        this.requests = requests;
    }

    /** Reads or writes the files. */
    private interface Task {
        void run() throws IOException;
    }

    @Override
    public void ask(Consumer<ScalingRequest> answer) {
        begin(() -> answer.accept(requests.read()));
    }

    @Override
    public void takeBack(Set<NodeId> gone) {
        begin(() -> requests.removeGone(gone));
    }

    private void begin(Task task) {
        if (reading.compareAndSet(false, true)) {
            background.execute(() -> run(task));
        }
    }

    private void run(Task task) {
        try {
            task.run();
            problem = "";
        } catch (IOException e) {
            String now = e.toString();
            if (!now.equals(problem)) {
                problem = now;
                LOG.error("cannot read this node's scaling requests: {}", now);
            }
        } finally {
            reading.set(false);
        }
    }
}
