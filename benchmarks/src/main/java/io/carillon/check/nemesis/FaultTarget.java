package io.carillon.check.nemesis;

import io.carillon.check.nemesis.Fault.Link;
import io.carillon.testing.HarnessException;
import java.util.List;

/**
 * The operations that faults apply to brokers, which are numbered from 0. One thread at a time acts
 * on a node, except for {@link #awaitReady} and {@link #setClock}.
 */
public interface FaultTarget {
    void kill(int node) throws InterruptedException;

    void pause(int node) throws InterruptedException;

    void resume(int node) throws InterruptedException;

    /** Ends it as its operator would, and waits for that. */
    void terminate(int node) throws InterruptedException;

    void launch(int node) throws InterruptedException;

    /** Waits until it says that it is ready. */
    void awaitReady(int node) throws InterruptedException;

    /** Loses packets on those links and on no others. */
    void cut(List<Link> links) throws InterruptedException;

    /** Delays each direction of all links between nodes; 0 ends that. */
    default void delayLinks(long millis) {
        throw new HarnessException("the links of these brokers cannot be delayed");
    }

    /** Whether its disk answers. */
    void hangDisk(int node, boolean hangs) throws InterruptedException;

    /** Leaves no room on its disk, until it is mended. */
    void fillDisk(int node) throws InterruptedException;

    /** Undoes {@link #fillDisk} while the node runs. */
    default void freeDisk(int node) {
        throw new HarnessException("these brokers have no disks of their own");
    }

    /** Corrupts a table file, and waits until the node has replaced it. */
    default void corruptTable(int node) {
        throw new HarnessException("it is not known where these brokers store");
    }

    /** Lets all writes to its disk fail, until it is mended. */
    void failDisk(int node);

    /** Makes the disk of a node that was killed a good one, with what was on it. */
    void repairDisk(int node) throws InterruptedException;

    /** Takes from the disk of a node that was killed what was not synced. */
    void loseUnsynced(int node) throws InterruptedException;

    /** Its wall clock is ahead of the right time by so much, or behind if that is negative. */
    default void setClock(int node, long aheadMillis) {
        throw new HarnessException("these brokers have no clocks of their own");
    }

    /** Copies what a node that stands still has stored, in place of an earlier copy. */
    default void copyData(int node) throws InterruptedException {
        throw new HarnessException("it is not known where these brokers store");
    }

    /** Gives a node that does not run the copy, and nothing of what it has stored since. */
    default void restoreData(int node) throws InterruptedException {
        throw new HarnessException("it is not known where these brokers store");
    }

    /**
     * From its next launch on a node has these settings beside its own, which they replace, and
     * none that it was given so before.
     *
     * @param settings each {@code key=value}
     */
    default void configure(int node, List<String> settings) {
        throw new HarnessException("these brokers have no settings that are known");
    }

    /** From its next launch on the node, which does not run, is the other program. */
    default void exchangeProgram(int node) {
        throw new HarnessException("there is no other program for these brokers");
    }

    /** The one node, which does not run, goes on with its data as one of so many; all get ready. */
    default void grow(int nodes) throws InterruptedException {
        throw new HarnessException("no broker can be added to these");
    }

    /** One more node joins on an empty disk and gets ready; clients go there, too. */
    default void join(int node) throws InterruptedException {
        throw new HarnessException("no broker can be added to these");
    }

    /** It leaves for good, as its operator would have it leave, and the others count it no more. */
    default void leave(int node) throws InterruptedException {
        throw new HarnessException("no broker can leave these");
    }
}
