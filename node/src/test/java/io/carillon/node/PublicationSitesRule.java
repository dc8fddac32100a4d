package io.carillon.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.junit.ArchTest;
import io.carillon.admission.PublishEntry;
import io.carillon.mqtt.packet.Topic;
import io.carillon.shard.api.Publication;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Only a {@link PublishEntry} creates publications, so that none bypasses admission, or the test
 * matrix of entry points.
 */
final class PublicationSitesRule {
    /** These copy or decode an admitted publication. */
    private static final List<String> COPIERS =
            List.of("Publication", "PublishingFields", "LoadedFanOut");

    /** These delete a retained message, and route nothing. */
    private static final List<String> DELETERS =
            List.of("RetainedSlices", "ImportReceipts", "Canary", "UserData");

    private static List<String> creators(PublishEntry entry) {
        return switch (entry) {
            case CLIENT, MQTT_SN, BRIDGE -> List.of("PublishFlow", "ExactlyOncePublishes");
            case API_TOKEN, API_ADMIN -> List.of("Publishing");
            case IMPORT_RETAINED -> List.of("ImportDecoder");
            case WILL_AT_CONNECT, WILL -> List.of("DueWill");
            case DELAYED, PRESENCE -> List.of("ShardOutbox");
            case RULE -> List.of("RuleOutbox");
            case SPARKPLUG -> List.of("BirthCertificates");
            case SYS -> List.of("SysPublisher", "BridgeHostAdapter");
            case DEAD_LETTER_TOPIC -> List.of("DeadLetters");
            case HANDOVER -> List.of("HoldingQueue", "GroupMembership");
            // A correction only starts a replay.
            case RETAINED_REPLAY -> List.of("SubscriberDelivery");
            // These write to one queue, without the router.
            case IMPORT_QUEUED, DEAD_LETTER_REPLAY -> List.of();
        };
    }

    @ArchTest
    static void onlyEntriesCreatePublications(JavaClasses classes) {
        Set<String> allowed = new TreeSet<>(COPIERS);
        allowed.addAll(DELETERS);
        for (PublishEntry entry : PublishEntry.values()) {
            allowed.addAll(creators(entry));
        }
        Set<String> found = new TreeSet<>();
        JavaClass publication = classes.get(Publication.class);
        Stream.<JavaCodeUnit>concat(
                        publication.getConstructors().stream(),
                        Stream.of(publication.getMethod("deletion", Topic.class)))
                .flatMap(creator -> creator.getAccessesToSelf().stream())
                .map(access -> access.getOriginOwner().getName().replaceAll(".*\\.|\\$.*", ""))
                .forEach(found::add);
        assertEquals(allowed, found);
    }
}
