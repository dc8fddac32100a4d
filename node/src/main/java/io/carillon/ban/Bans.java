package io.carillon.ban;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.auth.BanCheck;
import io.carillon.ban.Ban.Kind;
import io.carillon.loop.AnyThread;
import io.carillon.loop.TimeOfDay;
import io.carillon.storage.Batch;
import io.carillon.storage.Cursor;
import io.carillon.storage.Space;
import io.carillon.storage.Store;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All bans that this node knows, kept in its store. */
@AnyThread
public final class Bans implements BanCheck {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.ban");
    private static final String PREFIX = "ban/";

    /** The first key after all with the prefix. */
    private static final String PREFIX_END = "ban0";

    private static final int BANS_MAX = 100_000;

    private final Store store;
    private final Space space;
    private final TimeOfDay clock;
    private final List<Consumer<Ban>> listeners = new CopyOnWriteArrayList<>();

    /** By key. Never changed but replaced: loops read it while the disk is waited for. */
    private volatile SortedMap<String, Ban> all = new TreeMap<>();

    private volatile Index index = Index.of(List.of());

    /** The index in which a log-in is looked up. Immutable. */
    private record Index(
            Map<String, Ban> clients,
            Map<String, Ban> users,
            Map<InetAddress, Ban> hosts,
            List<Ban> networks) {
        static Index of(Collection<Ban> bans) {
            Index index =
                    new Index(new HashMap<>(), new HashMap<>(), new HashMap<>(), new ArrayList<>());
            for (Ban ban : bans) {
                InetAddress host = ban.host();
                if (ban.kind() == Kind.CLIENT) {
                    index.clients.put(ban.value(), ban);
                } else if (ban.kind() == Kind.USER) {
                    index.users.put(ban.value(), ban);
                } else if (host != null) {
                    index.hosts.put(host, ban);
                } else {
                    index.networks.add(ban);
                }
            }
            return index;
        }
    }

    private Bans(Store store, Space space, TimeOfDay clock) {
        this.store = store;
        this.space = space;
        this.clock = clock;
    }

    /** Those of an earlier start. Blocks on the store. */
    public static Bans open(Store store, Space space, TimeOfDay clock) {
        SortedMap<String, Ban> stored = new TreeMap<>();
        try (Cursor cursor =
                store.cursor(space, PREFIX.getBytes(UTF_8), PREFIX_END.getBytes(UTF_8))) {
            boolean more = cursor.seek(PREFIX.getBytes(UTF_8));
            while (more) {
                try {
                    Ban ban = Ban.parse(cursor.value());
                    stored.put(ban.key(), ban);
                } catch (IllegalArgumentException e) {
                    LOG.error(
                            "{} is not in force, as it can't be read ({}): add it again",
                            new String(cursor.key(), UTF_8),
                            e.getMessage());
                }
                more = cursor.next();
            }
        }
        Bans bans = new Bans(store, space, clock);
        bans.all = stored;
        bans.index = Index.of(stored.values());
        return bans;
    }

    /** Has somebody told of each change, on the thread that makes it. */
    public void listen(Consumer<Ban> listener) {
        listeners.add(listener);
    }

    /**
     * Bans from now on, whatever is known of the same: the clock by which it was lifted may have
     * been ahead. Blocks on the disk.
     *
     * @throws IllegalStateException if there are too many
     */
    public void add(Ban ban) {
        take(List.of(ban.supersede(all.get(ban.key()))));
    }

    /**
     * Takes up bans that are newer than what is known of the same. Blocks on the disk.
     *
     * @throws IllegalStateException if there are too many
     */
    public void take(Collection<Ban> heard) {
        List<Ban> news = new ArrayList<>();
        synchronized (this) {
            long now = clock.earliestMillis();
            SortedMap<String, Ban> next = new TreeMap<>(all);
            try (Batch batch = store.newBatch()) {
                // First: one that has ended may be followed by another of its key.
                forgetEnded(next, batch);
                for (Ban ban : heard) {
                    if (now < ban.untilMillis() && ban.isNewerThan(next.get(ban.key()))) {
                        news.add(ban);
                        next.put(ban.key(), ban);
                        batch.put(space, row(ban), ban.toBytes());
                    }
                }
                if (news.isEmpty()) {
                    return;
                }
                if (next.size() > BANS_MAX) {
                    throw new IllegalStateException(
                            "there are " + all.size() + " bans; ban networks instead of addresses");
                }
                store.write(batch);
                store.sync();
            }
            all = next;
            index = Index.of(next.values());
        }
        for (Ban ban : news) {
            LOG.info(
                    "{} {} is {}",
                    ban.kind().toString().toLowerCase(Locale.ROOT),
                    ban.value(),
                    ban.liftedMillis() == 0 ? "banned: " + ban.reason() : "banned no longer");
            listeners.forEach(listener -> listener.accept(ban));
        }
    }

    private void forgetEnded(SortedMap<String, Ban> bans, Batch batch) {
        bans.values()
                .removeIf(
                        ban -> {
                            boolean ended = clock.hasPassed(ban.untilMillis());
                            if (ended) {
                                batch.delete(space, row(ban));
                            }
                            return ended;
                        });
    }

    private static byte[] row(Ban ban) {
        return (PREFIX + ban.key()).getBytes(UTF_8);
    }

    /** All that are kept, lifted ones too, by key. */
    public List<Ban> all() {
        return List.copyOf(all.values());
    }

    /** The ban of that key, if it is in force. */
    public @Nullable Ban find(String key) {
        return inForce(all.get(key));
    }

    /** True if something is kept of that key. */
    public boolean has(String key) {
        return all.containsKey(key);
    }

    @Override
    public @Nullable String ofClient(String clientId, SocketAddress address) {
        Index known = index;
        Ban ban = inForce(known.clients.get(clientId));
        if (ban == null && address instanceof InetSocketAddress inet && inet.getAddress() != null) {
            ban = inForce(known.hosts.get(inet.getAddress()));
            for (int i = 0; ban == null && i < known.networks.size(); i++) {
                Ban each = known.networks.get(i);
                ban = each.isFor(clientId, null, address) ? inForce(each) : null;
            }
        }
        return describe(ban);
    }

    @Override
    public @Nullable String ofUser(String userName) {
        return describe(inForce(index.users.get(userName)));
    }

    private @Nullable Ban inForce(@Nullable Ban ban) {
        return ban != null && ban.isInForce(clock.earliestMillis()) ? ban : null;
    }

    private static @Nullable String describe(@Nullable Ban ban) {
        return ban == null ? null : ban.value() + " is banned: " + ban.reason();
    }
}
