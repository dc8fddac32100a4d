package io.carillon.api.server;

import io.carillon.api.Refused;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Sends the responses of a streaming call, with backpressure from the caller. Any thread.
 *
 * @param <T> the response
 */
public final class AnswerStream<T> {
    private final ServerCallStreamObserver<T> call;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ready = lock.newCondition();

    private final @Nullable CallPermission permission;
    private boolean closed;

    AnswerStream(ServerCallStreamObserver<T> call, @Nullable CallPermission permission) {
        this.permission = permission;
        this.call = call;
    }

    /**
     * Sends a response, and waits while the caller is slow.
     *
     * @throws InterruptedException on the thread of {@link Reply.Many}, when the caller has
     *     disconnected
     */
    public void send(T answer) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!closed && !call.isReady()) {
                if (call.isCancelled()) {
                    throw new InterruptedException("the caller disconnected");
                }
                ready.await();
            }
            if (!checkPermission()) {
                throw new InterruptedException("the stream is closed");
            }
            call.onNext(answer);
        } finally {
            lock.unlock();
        }
    }

    /** Sends a response without waiting; false if the caller is slow or has disconnected. */
    boolean offer(T answer) {
        lock.lock();
        try {
            if (!call.isReady() || !checkPermission()) {
                return false;
            }
            call.onNext(answer);
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            lock.unlock();
        }
    }

    /** Fails the stream if its credentials or role have ended. Returns whether it is still open. */
    boolean checkPermission() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (!closed && permission != null) {
                permission.confirm();
            }
            return !closed;
        } catch (Refused e) {
            fail(Statuses.of(e));
            return false;
        } finally {
            lock.unlock();
        }
    }

    void wake() {
        lock.lock();
        try {
            ready.signalAll();
        } finally {
            lock.unlock();
        }
    }

    void end() {
        lock.lock();
        try {
            if (!closed && !call.isCancelled()) {
                closed = true;
                call.onCompleted();
            }
        } finally {
            lock.unlock();
        }
    }

    void fail(StatusRuntimeException error) {
        lock.lock();
        try {
            if (!closed && !call.isCancelled()) {
                closed = true;
                call.onError(error);
            }
        } finally {
            lock.unlock();
        }
    }
}
