package io.carillon.cluster.interest;

import io.carillon.loop.Loop;
import java.util.List;

/**
 * Takes back all that an owner wanted, a range at a time and other work in between: a listener that
 * has to forget a million strings at once would stop the loop for a second. On the loop.
 */
final class InterestWithdrawal {
    private static final int STRINGS_PER_STEP = 512;
    private static final int BITS_MAX = 20;

    private final RemoteInterest remote;
    private final Loop loop;
    private final Runnable whenLeft;
    private final int bits;
    private int next;

    InterestWithdrawal(RemoteInterest remote, Loop loop, Runnable whenLeft) {
        this.remote = remote;
        this.loop = loop;
        this.whenLeft = whenLeft;
        int ranges = remote.held().table().size() / STRINGS_PER_STEP;
        this.bits = Math.min(BITS_MAX, Integer.SIZE - Integer.numberOfLeadingZeros(ranges));
    }

    void step() {
        if (!remote.isLeaving(this)) {
            return; // the owner has come back
        }
        Range range = bits == 0 ? Range.ALL : Range.ALL.part(next, bits);
        remote.held().replace(range, List.of());
        next++;
        if (next < 1 << bits) {
            loop.execute(this::step);
        } else {
            whenLeft.run();
        }
    }
}
