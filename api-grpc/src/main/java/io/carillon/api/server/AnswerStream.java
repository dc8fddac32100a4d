package io.carillon.api.server;

import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Takes the answers of a call that has many, at the pace of its caller. Any thread.
 *
 * @param <T> the answer
 */
final class AnswerStream<T> {
    private final ServerCallStreamObserver<T> call;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ready = lock.newCondition();

    AnswerStream(ServerCallStreamObserver<T> call) {
        this.call = call;
    }

    /**
     * Sends an answer; waits while the caller is slow.
     *
     * @throws InterruptedException on the thread of {@link Reply.Many}, when the caller is gone
     */
    void send(T answer) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!call.isReady()) {
                if (call.isCancelled()) {
                    throw new InterruptedException("the caller is gone");
                }
                ready.await();
            }
            call.onNext(answer);
        } finally {
            lock.unlock();
        }
    }

    /** Sends an answer unless the caller is slow or gone: false then. Never waits for it. */
    boolean offer(T answer) {
        lock.lock();
        try {
            if (!call.isReady()) {
                return false;
            }
            call.onNext(answer);
            return true;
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
            if (!call.isCancelled()) {
                call.onCompleted();
            }
        } finally {
            lock.unlock();
        }
    }

    void fail(StatusRuntimeException error) {
        lock.lock();
        try {
            if (!call.isCancelled()) {
                call.onError(error);
            }
        } finally {
            lock.unlock();
        }
    }
}
