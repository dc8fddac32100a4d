package io.carillon.shard.lifecycle;

import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.SessionRow;
import io.carillon.session.DurableSession;
import io.carillon.shard.api.ReattachRequest;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.store.IndexKeys;
import io.carillon.shard.store.IndexKeys.Range;
import io.carillon.shard.store.IndexReader;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.SessionIndex;
import io.carillon.shard.store.StateReader;
import io.carillon.topic.FilterShape;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The stored sessions and wills that a new leader has not loaded yet. It finds them in the {@link
 * SessionIndex} when a client or a message needs them, and loads the rest in the background. All
 * rows of a client ID are loaded together, before anything may change them. On the shard's loop.
 */
public final class DeferredSessions {
    /** Rows and subscriptions that one task loads. Requests and commits run in between. */
    private static final int SLICE = 256;

    /** Less, because no request waits for it. */
    private static final int BACKGROUND_SLICE = 64;

    private static final int PAGE = 16;

    /** With more shapes, a message would take too many look-ups, so all sessions load first. */
    private static final int SHAPES_MAX = 64;

    private final ShardContext shard;
    private final Sessions sessions;
    private final StateReader state;
    private final SessionLoader loader;
    private final IndexKeys keys;
    private final IndexReader index;

    /** Sessions from this number on are this leadership's own. */
    private final long firstNew;

    /** What is left to do before serving. Each step returns true if it has more. */
    private final Deque<BooleanSupplier> steps = new ArrayDeque<>();

    private Set<String> loaded = new HashSet<>();
    private List<FilterShape> shapes = List.of();
    private Range eager;

    private final SearchedKeys searched = new SearchedKeys();

    /** By client ID, the reattaches that run when their sessions are loaded. */
    private LinkedHashMap<String, HeldReattach> reattaches = new LinkedHashMap<>();

    /** The tasks that wait for the load. Bounded like the requests in the shard's inbox. */
    private final List<Runnable> waiting = new ArrayList<>();

    /** The background load continues at this session number. */
    private long next;

    private boolean finished;
    private @Nullable Unreadable failure;

    private record HeldReattach(ReattachRequest request, Consumer<ReattachRequest> handler) {}

    /** A row cannot be loaded, so this leadership must not go on as if it were absent. */
    public static final class Unreadable extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Unreadable(RuntimeException cause) {
            super(cause.getMessage(), cause);
        }
    }

    DeferredSessions(ShardContext shard, Sessions sessions) {
        this.shard = shard;
        this.sessions = sessions;
        this.state = new StateReader(shard.number(), shard.store());
        this.loader = new SessionLoader(shard, sessions, state);
        this.keys = shard.journal().index().keys();
        this.index = new IndexReader(shard.journal().index(), shard.store());
        this.firstNew = state.nextSession();
        this.next = Keys.number(shard.number(), 1);
        this.eager = keys.eager();
        steps.addAll(List.of(index::openSlice, this::loadEager, this::readShapes));
    }

    long firstNew() {
        return firstNew;
    }

    public long newestAttachment() {
        return index.newestAttachment();
    }

    /** Reads what the leader needs before it serves; returns true if more is left. */
    public boolean openSlice() {
        while (!steps.isEmpty() && !steps.element().getAsBoolean()) {
            steps.remove();
        }
        return !steps.isEmpty();
    }

    private boolean loadEager() {
        List<byte[]> page = index.read(eager, SLICE / 2);
        for (byte[] key : page) {
            loadOwner(key);
            eager = eager.after(key);
        }
        return page.size() == SLICE / 2;
    }

    private boolean readShapes() {
        shapes = index.shapes(SHAPES_MAX + 1);
        if (shapes.size() > SHAPES_MAX) {
            steps.add(this::loadSlice);
        } else if (!shard.settings().isClustered() && shard.settings().loadDelayMillis() == 0) {
            loadSlice(SLICE); // a small node is complete, or fails, when it starts
        }
        return false;
    }

    /** Loads a client's rows unless that is done; returns the work, in the unit of a slice. */
    public int load(String clientId) {
        return load(clientId, Map.of());
    }

    private int load(String clientId, Map<Long, DurableSession> readAhead) {
        if (finished) {
            return 0;
        }
        if (failure != null) {
            throw failure;
        }
        if (!loaded.add(clientId)) {
            return 0;
        }
        int work;
        try {
            work = loader.load(rowsOf(clientId, readAhead), readAhead);
        } catch (RuntimeException e) {
            throw failed(e);
        }
        HeldReattach held = reattaches.remove(clientId);
        if (held != null) {
            held.handler.accept(held.request);
        }
        // Only now, or a connection that was announced would count as gone.
        sessions.connections().reviewClosing(clientId);
        return 1 + work;
    }

    private Unreadable failed(RuntimeException cause) {
        failure = cause instanceof Unreadable known ? known : new Unreadable(cause);
        return failure;
    }

    private List<SessionRow> rowsOf(String clientId, Map<Long, DurableSession> readAhead) {
        List<SessionRow> rows = new ArrayList<>(1);
        for (byte[] key : index.read(keys.client(clientId), Integer.MAX_VALUE)) {
            DurableSession known = readAhead.get(IndexKeys.sessionOf(key));
            SessionRow row = known == null ? storedRow(key) : known.row();
            // The range also has the IDs that continue with U+0000, as that of holding queues does.
            if (row != null && row.clientId().equals(clientId)) {
                rows.add(row);
            }
        }
        return rows;
    }

    private @Nullable SessionRow storedRow(byte[] key) {
        long number = IndexKeys.sessionOf(key);
        return number < firstNew ? state.session(number) : null;
    }

    private int loadOwner(byte[] key) {
        SessionRow row = storedRow(key);
        return row == null ? 1 : Math.max(1, load(row.clientId()));
    }

    /**
     * Postpones a reattach until its client's rows are loaded, so that messages don't wait behind
     * idle clients. Returns false if the caller must handle it now.
     */
    public boolean holdReattach(ReattachRequest request, Consumer<ReattachRequest> handler) {
        return !finished
                && !loaded.contains(request.clientId())
                && reattaches.putIfAbsent(request.clientId(), new HeldReattach(request, handler))
                        == null;
    }

    /** Sends the connections with postponed reattaches to the next leader. */
    public void redirectReattaches(String reason) {
        Map<String, HeldReattach> held = reattaches;
        reattaches = new LinkedHashMap<>();
        for (HeldReattach each : held.values()) {
            each.request.channel().refused(ReasonCode.USE_ANOTHER_SERVER, reason);
        }
    }

    public void loadSubscribers(Topic topic) {
        loadSubscribers(topic, Long.MAX_VALUE);
    }

    /** Loads the next subscribers of a topic; returns true if more are left. */
    public boolean loadSubscriberSlice(Topic topic) {
        return loadSubscribers(topic, SLICE);
    }

    private boolean loadSubscribers(Topic topic, long workMax) {
        if (failure != null) {
            throw failure;
        }
        if (finished || next >= firstNew) {
            return false;
        }
        try {
            long workLeft = workMax;
            for (FilterShape shape : shapes) {
                String filter = shape.filterFor(topic);
                if (filter != null
                        && (workLeft = loadFilter(keys.filter(shape, filter), workLeft)) <= 0) {
                    return true;
                }
            }
            return false;
        } catch (RuntimeException e) {
            throw failed(e);
        }
    }

    /** Returns the work that is left, which is positive only if all subscribers are loaded. */
    private long loadFilter(Range all, long workMax) {
        long workLeft = workMax;
        for (Range left = searched.rest(all);
                !left.isEmpty() && workLeft > 0;
                left = searched.rest(all)) {
            List<byte[]> page = index.read(left, PAGE);
            for (byte[] key : page) {
                workLeft -= loadOwner(key);
            }
            searched.add(left.from(), endOfSearch(left, page));
        }
        return workLeft;
    }

    /** A filter without subscribers often has neighbors without any, as topics of devices do. */
    private byte[] endOfSearch(Range range, List<byte[]> page) {
        if (!page.isEmpty()) {
            return page.size() < PAGE ? range.to() : range.after(page.getLast()).from();
        }
        Range following = searched.untilSearched(keys.filtersAfter(range));
        List<byte[]> next = following.isEmpty() ? List.of() : index.read(following, 1);
        return next.isEmpty() ? following.to() : next.getFirst();
    }

    /** Loads the next sessions in the background; returns true if more are left. */
    public boolean loadSlice() {
        return loadSlice(BACKGROUND_SLICE);
    }

    private boolean loadSlice(int workMax) {
        if (failure != null) {
            throw failure;
        }
        int work = 0;
        while (work < workMax && next < firstNew) {
            List<SessionRow> page = state.sessions(next, firstNew, PAGE);
            next = page.size() < PAGE ? firstNew : page.getLast().session() + 1;
            Map<Long, DurableSession> readAhead = readUnloaded(page);
            for (SessionRow row : page) {
                work += Math.max(1, load(row.clientId(), readAhead));
            }
        }
        while (work < workMax && !reattaches.isEmpty()) {
            work += load(reattaches.firstEntry().getKey());
        }
        return !isEmpty();
    }

    /** The result stays valid, because nothing changes a client's rows before they are loaded. */
    private Map<Long, DurableSession> readUnloaded(List<SessionRow> page) {
        try {
            return loader.read(
                    page.stream().filter(row -> !loaded.contains(row.clientId())).toList());
        } catch (RuntimeException e) {
            throw failed(e);
        }
    }

    public boolean isEmpty() {
        return next >= firstNew && reattaches.isEmpty();
    }

    public boolean isFinished() {
        return finished;
    }

    public void whenFinished(Runnable task) {
        if (finished) {
            task.run();
        } else {
            waiting.add(task);
        }
    }

    /** All are loaded, or the leadership has ended. */
    public void finish() {
        finished = true;
        loaded = new HashSet<>();
        searched.clear();
        reattaches = new LinkedHashMap<>();
        index.close();
        List<Runnable> tasks = List.copyOf(waiting);
        waiting.clear();
        tasks.forEach(Runnable::run);
    }
}
