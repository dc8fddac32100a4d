package io.carillon.topic;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The subscribers that a message is for: the targets of each delivery loop, and the shared groups
 * of which one member each gets it. A client that is both gets it for both. Immutable, groups'
 * members aside.
 */
public final class Match {
    private static final LoopTargets[] NO_LOOPS = {};
    private static final SharedGroup[] NO_GROUPS = {};

    /** Nobody. */
    public static final Match NONE = new Match(NO_LOOPS, NO_GROUPS);

    private final LoopTargets[] deliveryLoops;
    private final SharedGroup[] groups;

    private Match(LoopTargets[] deliveryLoops, SharedGroup[] groups) {
        this.deliveryLoops = deliveryLoops;
        this.groups = groups;
    }

    static Match of(Target target) {
        LoopTargets deliveryLoop =
                new LoopTargets(target.subscriber().deliveryLoop(), Targets.of(target));
        return new Match(new LoopTargets[] {deliveryLoop}, NO_GROUPS);
    }

    public boolean isEmpty() {
        return deliveryLoops.length == 0 && groups.length == 0;
    }

    /** False if it is empty, or has only {@link Addressee}s. */
    public boolean hasKnownSubscriber() {
        for (LoopTargets each : deliveryLoops) {
            for (Target[] chunk : each.targets().chunks()) {
                for (Target target : chunk) {
                    if (!(target.subscriber() instanceof Addressee)) {
                        return true;
                    }
                }
            }
        }
        return groups.length > 0;
    }

    /** One entry per delivery loop with targets, in no order; never to be written to. */
    public LoopTargets[] deliveryLoops() {
        return deliveryLoops;
    }

    /** The targets of one delivery loop, perhaps none. */
    public Targets targets(int deliveryLoop) {
        int index = indexOf(deliveryLoop);
        return index < 0 ? Targets.NONE : deliveryLoops[index].targets();
    }

    /** The shared groups; never to be written to. */
    public SharedGroup[] groups() {
        return groups;
    }

    /** The number of targets in all delivery loops. */
    public int targetCount() {
        int count = 0;
        for (LoopTargets deliveryLoop : deliveryLoops) {
            count += deliveryLoop.targets().size();
        }
        return count;
    }

    /** The target of a subscriber, or null; shared groups are not searched. */
    public @Nullable Target find(Subscriber subscriber) {
        int index = indexOf(subscriber.deliveryLoop());
        return index < 0 ? null : deliveryLoops[index].targets().find(subscriber);
    }

    /** True if a target is of this party. */
    boolean hasTargets(DeliveryLoops layout, int party) {
        for (LoopTargets each : deliveryLoops) {
            if (layout.partyOfLoop(each.deliveryLoop()) == party) {
                return true;
            }
        }
        return false;
    }

    /** This, with the target in place of the one its subscriber had. */
    Match with(Target target) {
        int deliveryLoop = target.subscriber().deliveryLoop();
        int index = indexOf(deliveryLoop);
        return index < 0
                ? new Match(
                        added(deliveryLoops, new LoopTargets(deliveryLoop, Targets.of(target))),
                        groups)
                : withLoop(index, deliveryLoops[index].targets().with(target));
    }

    /** This without the target of a subscriber. */
    Match without(Subscriber subscriber) {
        int index = indexOf(subscriber.deliveryLoop());
        if (index < 0) {
            return this;
        }
        Targets fewer = deliveryLoops[index].targets().without(subscriber);
        return fewer.size() > 0
                ? withLoop(index, fewer)
                : new Match(removed(deliveryLoops, index), groups);
    }

    Match with(SharedGroup group) {
        return new Match(deliveryLoops, added(groups, group));
    }

    Match without(SharedGroup group) {
        return new Match(deliveryLoops, removed(groups, Arrays.asList(groups).indexOf(group)));
    }

    /** The shared group of that name, or null. Within one filter the name is unique. */
    @Nullable SharedGroup group(String name) {
        for (SharedGroup group : groups) {
            if (name.equals(group.filter().group())) {
                return group;
            }
        }
        return null;
    }

    /** The one target, or null if there are more, or none, or groups. */
    @Nullable Target sole() {
        boolean sole =
                groups.length == 0
                        && deliveryLoops.length == 1
                        && deliveryLoops[0].targets().size() == 1;
        return sole ? deliveryLoops[0].targets().any() : null;
    }

    /** This and that, with one merged target for a subscriber that is in both. */
    Match union(Match other) {
        Match union = this;
        for (LoopTargets deliveryLoop : other.deliveryLoops) {
            int index = union.indexOf(deliveryLoop.deliveryLoop());
            union =
                    index < 0
                            ? new Match(added(union.deliveryLoops, deliveryLoop), union.groups)
                            : union.withLoop(
                                    index,
                                    union.deliveryLoops[index]
                                            .targets()
                                            .union(deliveryLoop.targets()));
        }
        for (SharedGroup group : other.groups) {
            union = union.with(group);
        }
        return union;
    }

    private Match withLoop(int index, Targets targets) {
        LoopTargets[] changed = deliveryLoops.clone();
        changed[index] = new LoopTargets(deliveryLoops[index].deliveryLoop(), targets);
        return new Match(changed, groups);
    }

    private int indexOf(int deliveryLoop) {
        for (int i = 0; i < deliveryLoops.length; i++) {
            if (deliveryLoops[i].deliveryLoop() == deliveryLoop) {
                return i;
            }
        }
        return -1;
    }

    private static <T> T[] added(T[] array, T element) {
        T[] longer = Arrays.copyOf(array, array.length + 1);
        longer[array.length] = element;
        return longer;
    }

    private static <T> T[] removed(T[] array, int index) {
        T[] shorter = Arrays.copyOf(array, array.length - 1);
        System.arraycopy(array, index + 1, shorter, index, shorter.length - index);
        return shorter;
    }

    @Override
    public String toString() {
        return targetCount() + " targets, " + Arrays.toString(groups);
    }
}
