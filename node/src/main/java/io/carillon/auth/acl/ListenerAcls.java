package io.carillon.auth.acl;

import io.carillon.auth.AccessDecision;
import io.carillon.auth.Authorizer;
import io.carillon.auth.Identity;
import io.carillon.config.CarillonConfig;
import io.carillon.config.auth.AclKeys;
import io.carillon.config.listener.ListenerConfig;
import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Authorizes each client by the ACL file of its listener, or else by {@code acl.file}. */
@AnyThread
public final class ListenerAcls implements Authorizer {
    private final boolean mosquittoSemantics;
    private final Authorizer fallback;
    private final Map<String, Authorizer> byListener = new HashMap<>();
    private final List<Authorizer> inUse;
    private final List<AclFile> files = new ArrayList<>();

    /** Reads the files. Blocks on them. */
    public ListenerAcls(CarillonConfig config) throws AclException {
        mosquittoSemantics = config.get(AclKeys.MOSQUITTO_SEMANTICS);
        Optional<Path> common = config.find(AclKeys.FILE);
        fallback = common.isPresent() ? open(common.get()) : ALLOW_ALL;
        Set<Authorizer> used = new LinkedHashSet<>();
        for (ListenerConfig listener : config.listeners().values()) {
            Optional<Path> own = listener.access().aclFile();
            if (own.isPresent()) {
                byListener.put(listener.name(), open(own.get()));
            }
            used.add(byListener.getOrDefault(listener.name(), fallback));
        }
        inUse = List.copyOf(used);
    }

    private AclFile open(Path path) throws AclException {
        for (AclFile file : files) {
            if (file.path().equals(path)) {
                return file;
            }
        }
        files.add(AclFile.open(path, mosquittoSemantics));
        return files.getLast();
    }

    public List<AclFile> files() {
        return List.copyOf(files);
    }

    /** For stored wills and retained messages, which do not record their publisher's listener. */
    public boolean mayPublishAtAnyListener(
            Identity identity, Topic topic, QoS qos, boolean retain) {
        for (Authorizer each : inUse) {
            if (each.mayPublish(identity, topic, qos, retain)) {
                return true;
            }
        }
        return false;
    }

    private Authorizer of(Identity identity) {
        return byListener.isEmpty()
                ? fallback
                : byListener.getOrDefault(identity.listener(), fallback);
    }

    /** Mosquitto never forwards these, and commands sent to $CONTROL contain passwords. */
    private boolean isReserved(Topic topic) {
        if (!mosquittoSemantics || !topic.isReserved()) {
            return false;
        }
        String name = topic.name();
        return name.startsWith("$share")
                || name.startsWith("$CONTROL/")
                || (name.startsWith("$SYS") && !name.startsWith("$SYS/"));
    }

    @Override
    public boolean mayPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
        return !isReserved(topic) && of(identity).mayPublish(identity, topic, qos, retain);
    }

    @Override
    public AccessDecision whyPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
        return isReserved(topic)
                ? new AccessDecision(false, "acl.mosquittoSemantics reserves this topic")
                : of(identity).whyPublish(identity, topic, qos, retain);
    }

    @Override
    public boolean allowsAll(Identity identity) {
        return !mosquittoSemantics && of(identity).allowsAll(identity);
    }

    @Override
    public boolean maySubscribe(Identity identity, TopicFilter filter, QoS qos) {
        return of(identity).maySubscribe(identity, filter, qos);
    }

    @Override
    public AccessDecision whySubscribe(Identity identity, TopicFilter filter, QoS qos) {
        return of(identity).whySubscribe(identity, filter, qos);
    }

    @Override
    public boolean mayReceive(Identity identity, Topic topic) {
        return of(identity).mayReceive(identity, topic);
    }

    @Override
    public AccessDecision whyReceive(Identity identity, Topic topic) {
        return of(identity).whyReceive(identity, topic);
    }

    @Override
    public AccessDecision whyConnect(Identity identity) {
        return of(identity).whyConnect(identity);
    }

    @Override
    public AccessDecision whyUnsubscribe(Identity identity, TopicFilter filter) {
        return of(identity).whyUnsubscribe(identity, filter);
    }

    @Override
    public boolean filtersDeliveries(Identity identity) {
        return of(identity).filtersDeliveries(identity);
    }

    @Override
    public long generation() {
        long sum = 0;
        for (int i = 0; i < files.size(); i++) {
            sum += files.get(i).generation();
        }
        return sum;
    }
}
