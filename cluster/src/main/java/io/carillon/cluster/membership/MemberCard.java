package io.carillon.cluster.membership;

import io.carillon.cluster.DiskId;
import io.carillon.cluster.Incarnation;
import io.carillon.cluster.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The attributes that a node presents to the members of the cluster that it joins.
 *
 * @param peer the address at which it accepts links from other nodes
 * @param shards the number of shards that its data is divided into
 * @param size how many nodes it expects
 * @param zone its failure zone; empty if unknown
 * @param zoneDetected true if the zone comes from Kubernetes. Older releases do not see such a
 *     zone, because they would move replicas in the middle of the upgrade that introduces it
 * @param settings its values of the settings that all nodes should share, by key; empty if it does
 *     not report them
 * @param featureLevel the highest that its release supports
 * @param adoptsShards true if it started empty and without a configured number of shards
 * @param lanes its data lanes; 0 if its cluster loop carries all traffic
 */
public record MemberCard(
        NodeId node,
        Incarnation incarnation,
        HostPort peer,
        Release release,
        int shards,
        int size,
        String zone,
        boolean zoneDetected,
        Map<String, String> settings,
        int featureLevel,
        boolean adoptsShards,
        int lanes) {

    private static final String LANES = "carillon.lanes";
    private static final String FEATURE_LEVEL = "carillon.featureLevel";
    private static final String NODE = "carillon.node";
    private static final String DISK = "carillon.disk";
    private static final String BOOT = "carillon.boot";
    private static final String RANDOM = "carillon.random";
    private static final String PEER = "carillon.peer";
    private static final String RELEASE = "carillon.release";
    private static final String SHARDS = "carillon.shards";
    private static final String ADOPTS_SHARDS = "carillon.adoptsShards";
    private static final String SIZE = "carillon.size";
    private static final String ZONE = "carillon.zone";
    private static final String DETECTED_ZONE = "carillon.detectedZone";
    private static final String SETTING = "carillon.setting.";
    private static final int HEX = 16;

    public MemberCard {
        settings = Map.copyOf(settings);
        atLeastOne("the number of shards", shards);
        atLeastOne("the expected size of the cluster", size);
    }

    Map<String, String> attributes() {
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put(NODE, node.name());
        attributes.put(DISK, incarnation.disk().toString());
        attributes.put(BOOT, Long.toString(incarnation.boot()));
        attributes.put(RANDOM, Long.toHexString(incarnation.random()));
        attributes.put(PEER, peer.toString());
        attributes.put(RELEASE, release.toString());
        attributes.put(SHARDS, Integer.toString(shards));
        if (adoptsShards) {
            attributes.put(ADOPTS_SHARDS, "true");
        }
        attributes.put(SIZE, Integer.toString(size));
        attributes.put(zoneDetected ? DETECTED_ZONE : ZONE, zone);
        attributes.put(FEATURE_LEVEL, Integer.toString(featureLevel));
        attributes.put(LANES, Integer.toString(lanes));
        settings.forEach((key, value) -> attributes.put(SETTING + key, value));
        return attributes;
    }

    /**
     * Parses {@link #attributes}, and ignores those that a later release adds.
     *
     * @throws IllegalArgumentException if one is missing or invalid
     */
    static MemberCard of(Map<String, String> attributes) {
        return new MemberCard(
                new NodeId(text(attributes, NODE)),
                new Incarnation(
                        DiskId.parse(text(attributes, DISK)),
                        Long.parseLong(text(attributes, BOOT)),
                        Long.parseUnsignedLong(text(attributes, RANDOM), HEX)),
                HostPort.parse(text(attributes, PEER)),
                Release.parse(text(attributes, RELEASE)),
                Integer.parseInt(text(attributes, SHARDS)),
                Integer.parseInt(text(attributes, SIZE)),
                attributes.getOrDefault(DETECTED_ZONE, attributes.getOrDefault(ZONE, "")),
                attributes.containsKey(DETECTED_ZONE),
                settings(attributes),
                Integer.parseInt(attributes.getOrDefault(FEATURE_LEVEL, "1")),
                attributes.containsKey(ADOPTS_SHARDS),
                Math.max(0, Integer.parseInt(attributes.getOrDefault(LANES, "0"))));
    }

    private static Map<String, String> settings(Map<String, String> attributes) {
        Map<String, String> settings = new TreeMap<>();
        attributes.forEach(
                (name, value) -> {
                    if (name.startsWith(SETTING)) {
                        settings.put(name.substring(SETTING.length()), value);
                    }
                });
        return settings;
    }

    private static String text(Map<String, String> attributes, String name) {
        String value = attributes.get(name);
        if (value == null) {
            throw new IllegalArgumentException("a member without " + name);
        }
        return value;
    }

    private static void atLeastOne(String what, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(what + " is " + value + " and has to be at least 1");
        }
    }
}
