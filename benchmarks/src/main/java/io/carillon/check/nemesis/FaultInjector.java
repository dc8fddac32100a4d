package io.carillon.check.nemesis;

import io.carillon.check.nemesis.Fault.Link;
import io.carillon.compare.CompareException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Inflicts faults and makes each good again: it is over once the nodes concerned are ready. A
 * thread for each of several faults that come together and don't contradict each other.
 */
final class FaultInjector {
    /** A slow disk: so long it does not answer, then so long it does. */
    private static final int HANGS_MILLIS = 400;

    private static final int WORKS_MILLIS = 100;

    /** How long a process that stood still may take to notice. */
    private static final int NOTICES_MILLIS = 1_000;

    private final Site site;

    /** Of all cuts that there are: what they lose adds up. */
    private final List<Link> lossy = new ArrayList<>();

    FaultInjector(Site site) {
        this.site = site;
    }

    /**
     * Returns when it is over.
     *
     * @throws CompareException if a node does not come back, or it can't be inflicted
     */
    void inflict(Fault fault) throws CompareException, InterruptedException {
        switch (fault) {
            case Fault.Kill(List<Integer> nodes, long millis) -> {
                for (int node : nodes) {
                    site.kill(node);
                }
                sleep(millis);
                start(nodes);
            }
            case Fault.Pause(int node, long millis) -> {
                site.pause(node);
                sleep(millis);
                resume(node);
                site.awaitReady(node);
            }
            case Fault.Restart(List<Integer> nodes) -> {
                for (int node : nodes) {
                    site.terminate(node);
                    start(List.of(node));
                }
            }
            case Fault.KillWhilePaused(int killed, int paused, long aloneMillis, long millis) -> {
                site.pause(paused);
                sleep(aloneMillis);
                site.kill(killed);
                sleep(millis);
                resume(paused);
                start(List.of(killed));
                site.awaitReady(paused);
            }
            case Fault.Cut(String _, List<Link> links, long millis) -> {
                cut(links);
                sleep(millis);
                heal(links);
                List<Integer> nodes = new ArrayList<>();
                links.forEach(link -> nodes.addAll(List.of(link.from(), link.to())));
                for (int node : nodes.stream().distinct().toList()) {
                    site.awaitReady(node);
                }
            }
            case Fault.BadDisk(int node, Trouble trouble, long millis) ->
                    badDisk(node, trouble, millis);
            case Fault.KillWhileHanging(int node, boolean power, long hangsMillis, long millis) -> {
                site.hang(node, true);
                sleep(hangsMillis);
                site.kill(node);
                if (power) {
                    site.loseUnsynced(node);
                }
                sleep(millis);
                start(List.of(node));
            }
            case Fault.WrongClock(int node, long aheadMillis, long millis) -> {
                site.setClock(node, aheadMillis);
                sleep(millis);
                site.setClock(node, 0);
                site.awaitReady(node);
            }
            case Fault.ClocksApart(List<Long> aheadMillis, long millis) -> {
                for (int node = 0; node < aheadMillis.size(); node++) {
                    site.setClock(node, aheadMillis.get(node));
                }
                sleep(millis);
                for (int node = 0; node < aheadMillis.size(); node++) {
                    site.setClock(node, 0);
                }
                for (int node = 0; node < aheadMillis.size(); node++) {
                    site.awaitReady(node);
                }
            }
            case Fault.Scale(int node, long millis) -> {
                site.join(node);
                sleep(millis);
                site.leave(node);
            }
            case Fault.Restore(int node, long agoMillis, long millis) -> {
                site.pause(node);
                site.copyData(node);
                resume(node);
                sleep(agoMillis);
                site.kill(node);
                site.restoreData(node);
                sleep(millis);
                start(List.of(node));
            }
            case Fault.Grow(int nodes) -> {
                site.terminate(0);
                site.grow(nodes);
            }
            case Fault.Settings(int node, String setting, long millis) -> {
                site.terminate(node);
                site.configure(node, List.of(setting));
                start(List.of(node));
                sleep(millis);
                site.terminate(node);
                site.configure(node, List.of());
                start(List.of(node));
            }
            case Fault.Upgrade(int node) -> {
                site.terminate(node);
                site.exchangeProgram(node);
                start(List.of(node));
            }
        }
    }

    /** Until it has noticed, it says that it is ready, as it was before. */
    private void resume(int node) throws CompareException, InterruptedException {
        site.resume(node);
        sleep(NOTICES_MILLIS);
    }

    private synchronized void cut(List<Link> links) throws CompareException, InterruptedException {
        lossy.addAll(links);
        site.cut(List.copyOf(lossy));
    }

    private synchronized void heal(List<Link> links) throws CompareException, InterruptedException {
        links.forEach(lossy::remove);
        site.cut(List.copyOf(lossy));
    }

    private void badDisk(int node, Trouble trouble, long millis)
            throws CompareException, InterruptedException {
        switch (trouble) {
            case HANGS -> {
                hang(node, millis);
                site.awaitReady(node);
            }
            case SLOW -> {
                for (long spent = 0; spent < millis; spent += HANGS_MILLIS + WORKS_MILLIS) {
                    hang(node, HANGS_MILLIS);
                    sleep(WORKS_MILLIS);
                }
                site.awaitReady(node);
            }
            case FULL -> {
                site.fill(node);
                replace(node, millis);
            }
            case FAILS -> {
                site.failDisk(node);
                replace(node, millis);
            }
        }
    }

    private void hang(int node, long millis) throws CompareException, InterruptedException {
        site.hang(node, true);
        sleep(millis);
        site.hang(node, false);
    }

    private void replace(int node, long millis) throws CompareException, InterruptedException {
        sleep(millis);
        site.kill(node);
        site.mendDisk(node);
        start(List.of(node));
    }

    private static void sleep(long millis) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(millis);
    }

    private void start(List<Integer> nodes) throws CompareException, InterruptedException {
        for (int node : nodes) {
            site.launch(node);
        }
        for (int node : nodes) {
            site.awaitReady(node);
        }
    }
}
