package io.carillon.auth.acl;

import io.carillon.auth.AccessDecision;
import io.carillon.auth.Authorizer;
import io.carillon.auth.Grant;
import io.carillon.auth.Identity;
import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.topic.TopicScope;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Combines the stored rules with a listener's ACL file. A deny rule of any source wins, then an
 * allow rule of any source, then the default.
 *
 * @param storedRulesAllow false if stored rules may only restrict what the file allows
 */
@AnyThread
record LayeredAcl(@Nullable AclFile file, StoredRules stored, boolean storedRulesAllow)
        implements Authorizer {
    private Authorizer base() {
        return file == null ? ALLOW_ALL : file;
    }

    private boolean allowsByDefault() {
        return file == null && !stored.deniesByDefault();
    }

    Subject subject(Identity identity) {
        return file == null
                ? new Subject(identity.userName(), identity.clientId(), identity.groups())
                : file.policy()
                        .subject(identity.userName(), identity.clientId(), identity.groups());
    }

    /** The file comes first. */
    private List<Policy> sources(Identity identity, Subject subject) {
        List<Policy> sources = new ArrayList<>();
        if (file != null) {
            sources.add(
                    stored.deniesByDefault() ? file.policy().withoutDefaultAllow() : file.policy());
        }
        sources.add(stored.ofUser(identity).rules);
        for (String group : subject.groups()) {
            sources.add(stored.ofGroup(group).rules);
        }
        if (subject.groups().contains(Grant.UNKNOWN_GROUP)) {
            stored.groupDenyRules().forEach(each -> sources.add(each.rules));
        }
        sources.add(stored.global().rules);
        return sources;
    }

    private List<Policy> allowing(List<Policy> sources) {
        return storedRulesAllow ? sources : sources.subList(0, 1);
    }

    /** The source whose rule decides; null for the default. */
    private @Nullable Policy deciding(List<Policy> sources, Subject subject, Operation operation) {
        for (Policy each : sources) {
            if (each.denies(subject, operation)) {
                return each;
            }
        }
        for (Policy each : allowing(sources)) {
            if (operation.isAllowedBy(each, subject)) {
                return each;
            }
        }
        return null;
    }

    private boolean allows(Identity identity, Operation operation) {
        Subject subject = subject(identity);
        Policy source = deciding(sources(identity, subject), subject, operation);
        return source == null ? allowsByDefault() : !source.denies(subject, operation);
    }

    Set<RuleScope> scopes(Identity identity) {
        Subject subject = subject(identity);
        Set<RuleScope> scopes = new LinkedHashSet<>();
        scopes.add(new RuleScope(allowsByDefault() ? "default allow" : "default deny", "#"));
        sources(identity, subject).forEach(each -> each.scopes(subject).forEach(scopes::add));
        return scopes;
    }

    private AccessDecision explain(Identity identity, Operation operation) {
        Subject subject = subject(identity);
        List<Policy> sources = sources(identity, subject);
        Policy source = deciding(sources, subject, operation);
        if (source != null) {
            return operation.explain(source, subject);
        }
        if (allowsByDefault()) {
            return new AccessDecision(true, "no rule matches, and the default is allow");
        }
        for (Policy each : allowing(sources)) {
            if (each instanceof Rules rules && rules.allowsPartly(subject, operation)) {
                return operation.explain(each, subject);
            }
        }
        return new AccessDecision(
                false, "no rule allows " + operation.topic() + ", and the default is deny");
    }

    @Override
    public boolean mayPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
        return stored.mayAffect(identity)
                ? allows(identity, new Operation.Publish(topic.name(), qos, retain))
                : base().mayPublish(identity, topic, qos, retain);
    }

    @Override
    public AccessDecision whyPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
        return stored.mayAffect(identity)
                ? explain(identity, new Operation.Publish(topic.name(), qos, retain))
                : base().whyPublish(identity, topic, qos, retain);
    }

    @Override
    public boolean maySubscribe(Identity identity, TopicFilter filter, QoS qos) {
        return stored.mayAffect(identity)
                ? allows(identity, new Operation.Subscribe(filter, qos))
                : base().maySubscribe(identity, filter, qos);
    }

    @Override
    public AccessDecision whySubscribe(Identity identity, TopicFilter filter, QoS qos) {
        return stored.mayAffect(identity)
                ? explain(identity, new Operation.Subscribe(filter, qos))
                : base().whySubscribe(identity, filter, qos);
    }

    @Override
    public boolean mayReceive(Identity identity, Topic topic) {
        return stored.mayAffect(identity)
                ? allows(identity, new Operation.Receive(topic.name()))
                : base().mayReceive(identity, topic);
    }

    @Override
    public AccessDecision whyReplay(Identity identity, TopicFilter filter, QoS qos) {
        if (allowsByDefault() && !stored.hasRules() && stored.ofUser(identity).isEmpty()) {
            return AccessDecision.UNRESTRICTED;
        }
        Subject subject = subject(identity);
        Operation replay = new Operation.Replay(filter, qos);
        Policy source = deciding(sources(identity, subject), subject, replay);
        return source == null
                ? new AccessDecision(
                        false, "reading history needs a rule that allows subscribing to " + filter)
                : replay.explain(source, subject);
    }

    @Override
    public AccessDecision whyReceive(Identity identity, Topic topic) {
        return stored.mayAffect(identity)
                ? explain(identity, new Operation.Receive(topic.name()))
                : base().whyReceive(identity, topic);
    }

    @Override
    public boolean allowsAll(Identity identity) {
        return file == null && !stored.mayAffect(identity);
    }

    @Override
    public AccessDecision whyConnect(Identity identity) {
        return base().whyConnect(identity);
    }

    @Override
    public AccessDecision whyUnsubscribe(Identity identity, TopicFilter filter) {
        if (file != null && storedRulesAllow && stored.mayAffect(identity)) {
            Subject subject = subject(identity);
            if (file.policy().deniesUnsubscribeByDefault(subject, filter)
                    && !file.maySubscribe(identity, filter, QoS.AT_MOST_ONCE)) {
                return AccessDecision.UNRESTRICTED; // only a stored rule can have granted it
            }
        }
        return base().whyUnsubscribe(identity, filter);
    }

    @Override
    public boolean filtersDeliveries(Identity identity) {
        return base().filtersDeliveries(identity);
    }

    @Override
    public long generation() {
        return base().generation() + stored.generation();
    }

    @Override
    public TopicScope readable(Identity identity, String pattern) {
        if (allowsAll(identity)) {
            return TopicScope.of(pattern);
        }
        Subject subject = subject(identity);
        List<Policy> sources = sources(identity, subject);
        List<String> denied =
                sources.stream()
                        .skip(file == null ? 0 : 1)
                        .flatMap(each -> each.unreadable(subject, pattern).stream())
                        .toList();
        return granted(identity, pattern).minus(denied);
    }

    /** What some source allows, before the stored deny rules of other sources apply. */
    TopicScope granted(Identity identity, String pattern) {
        if (allowsByDefault()) {
            return TopicScope.of(pattern);
        }
        Subject subject = subject(identity);
        List<Policy> sources = allowing(sources(identity, subject));
        List<String> deniedByFile =
                file == null ? List.of() : sources.getFirst().unreadable(subject, pattern);
        return TopicScope.union(
                Stream.concat(
                        Stream.of(sources.getFirst().readable(subject, pattern)),
                        sources.stream()
                                .skip(1)
                                .map(each -> each.readable(subject, pattern).minus(deniedByFile))));
    }
}
