package io.carillon.simulation.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.auth.source.LoginAnswer;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.Will;
import io.carillon.simulation.world.SimAuthService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long the decisions of a source last, with the default settings. */
final class DecisionLifetimeTest {
    private static final LoginAnswer ALLOW = LoginAnswer.of(LoginAnswer.Result.ALLOW, "");
    private static final LoginAnswer DENY = LoginAnswer.of(LoginAnswer.Result.DENY, "");
    private static final LoginAnswer SUPERUSER = ALLOW.asSuperuser("sim");

    private AccessBench bench;
    private SimAuthService service;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        bench = new AccessBench(directory, false, SimAuthService.SETTINGS);
        service = bench.nodes.authService();
        service.logins = _ -> ALLOW;
    }

    private void startWithOneTimePasswords(Path directory) throws IOException {
        Map<String, String> settings = new HashMap<>(SimAuthService.SETTINGS);
        settings.put("authSources.sim.reusablePasswords", "false");
        bench = new AccessBench(directory, false, settings);
        service = bench.nodes.authService();
        service.logins = _ -> ALLOW;
    }

    private void invalidate(String user) {
        bench.nodes.node(0).access().invalidateCaches(user);
        bench.run(500);
    }

    private boolean receives(AccessBench.Reader reader) {
        reader.got.clear();
        return bench.publish(1, "a/1").equals(reader.got);
    }

    private AccessBench.Reader withPassword(String id) {
        AccessBench.Reader reader = bench.subscribe(id, true, "a/#");
        reader.password = new byte[] {1};
        return reader.connect().subscribe("a/#");
    }

    @Test
    void aGrantWorksAtTheNextConnectionAndSoonOnThisOne() {
        AccessBench.Reader reader = bench.subscribe("ann", true, "a/#");
        AccessBench.Reader writer = bench.subscribe("bob", true, "b");
        service.allows = request -> request.get("action").equals("subscribe");
        writer.publish(1, "a/1");
        bench.run(100);
        service.allows = request -> !request.get("topic").equals("a/2");
        writer.connect().publish(2, "a/1");
        writer.publish(3, "a/2");
        bench.run(100);
        service.allows = _ -> true;
        bench.run(6_000);
        writer.publish(4, "a/2");
        bench.run(100);
        assertEquals(List.of(2, 4), reader.got);
    }

    @Test
    void aCachedLoginHidesNeitherANewUserNorANewSuperuser() {
        AccessBench.Reader reader = bench.subscribe("ann", true, "b");
        reader.password = new byte[] {1};
        service.allows = _ -> false;
        service.logins = _ -> DENY;
        assertFalse(reader.connect().isOpen());
        service.logins = _ -> ALLOW;
        assertTrue(reader.connect().isOpen());
        service.logins = _ -> SUPERUSER;
        assertTrue(receives(reader.connect().subscribe("a/#")));
    }

    @Test
    void aSubscriptionEndsWithinAMinuteAndResumesWhenItIsAllowedAgain() {
        AccessBench.Reader clean = bench.subscribe("ann", true, "a/#");
        AccessBench.Reader persistent = bench.subscribe("bob", false, "a/#");
        service.allows = _ -> false;
        bench.run(60_000);
        assertFalse(receives(clean));
        assertEquals(List.of(), persistent.got);
        service.allows = _ -> true;
        bench.run(15_000);
        assertTrue(receives(clean));
        assertEquals(List.of(0, 1), persistent.got);
    }

    @Test
    void aDemotedSuperuserLosesItsTopicsAndADeletedOneItsConnection() {
        service.logins = _ -> SUPERUSER;
        service.allows = _ -> false;
        AccessBench.Reader demoted = withPassword("ann");
        AccessBench.Reader deleted = withPassword("bob");
        assertTrue(receives(demoted));
        service.logins = request -> request.get("username").equals("ann") ? ALLOW : DENY;
        bench.run(60_000);
        assertTrue(demoted.isOpen());
        assertFalse(receives(demoted) || deleted.isOpen());
        service.logins = _ -> SUPERUSER;
        bench.run(15_000);
        assertTrue(receives(demoted));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aOneTimePasswordHoldsUntilItsUserIsNamed(boolean superuser, @TempDir Path directory)
            throws IOException {
        startWithOneTimePasswords(directory);
        AtomicInteger uses = new AtomicInteger();
        service.logins =
                request ->
                        request.password().length > 0 && uses.incrementAndGet() > 1
                                ? DENY
                                : superuser ? SUPERUSER : ALLOW;
        service.allows = _ -> !superuser;
        AccessBench.Reader reader = withPassword("ann");
        invalidate(null);
        bench.run(100_000);
        invalidate(null);
        assertTrue(receives(reader));
        assertEquals(2, uses.get());
        invalidate("ann");
        assertFalse(reader.isOpen());
    }

    private AccessBench.Reader withWill(String id, int number) {
        AccessBench.Reader device = bench.subscribe(id, true, "b");
        device.will =
                new Will(
                        Message.of(Topic.of("a/will"), new byte[] {0, 0, 0, (byte) number}),
                        QoS.AT_LEAST_ONCE,
                        false,
                        0,
                        -1);
        return device.connect();
    }

    @Test
    void aWillIsSuspendedWhileItIsDenied() {
        AccessBench.Reader reader = bench.subscribe("ann", true, "a/#");
        AccessBench.Reader early = withWill("bob", 1);
        AccessBench.Reader late = withWill("cid", 2);
        AccessBench.Reader longDenied = withWill("dan", 3);
        service.allows = request -> request.get("action").equals("subscribe");
        bench.run(60_000);
        early.disconnect();
        service.allows = request -> !request.get("username").equals("dan");
        bench.run(100_000);
        assertTrue(late.isOpen() && longDenied.isOpen());
        late.disconnect();
        service.allows = _ -> true;
        bench.run(35_000);
        assertFalse(longDenied.isOpen(), "it has to set its will again");
        assertEquals(List.of(2), reader.got);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletedAccountsWillIsPublishedUnlessTheSourceDecidesItsTopics(
            boolean decidesTopics, @TempDir Path directory) throws IOException {
        if (!decidesTopics) {
            bench =
                    new AccessBench(
                            directory,
                            false,
                            Map.of(
                                    "authSources.sim.http.login.url",
                                    "https://auth.invalid/${username}"));
            service = bench.nodes.authService();
            service.logins = _ -> ALLOW;
            bench.allow("ann", "a/#");
            bench.allowPublishing("bob", "a/will");
        }
        AccessBench.Reader reader = bench.subscribe("ann", true, "a/#");
        AccessBench.Reader device = withWill("bob", 1);
        assertTrue(device.isOpen());
        service.logins = request -> request.get("username").equals("ann") ? ALLOW : DENY;
        invalidate(null);
        bench.run(5_000);
        assertFalse(device.isOpen());
        assertEquals(decidesTopics ? List.of() : List.of(1), reader.got);
    }

    @Test
    void accountsThatAreDeletedBeforeTheirFirstRecheckAreDisconnected() {
        List<AccessBench.Reader> fleet =
                IntStream.range(0, 40).mapToObj(i -> withPassword("pump-" + i)).toList();
        service.logins = _ -> DENY;
        invalidate(null);
        bench.run(5_000);
        assertTrue(fleet.stream().noneMatch(AccessBench.Reader::isOpen));
    }

    @Test
    void byDefaultAOneTimePasswordLastsUntilTheFirstRecheck() {
        AccessBench.Reader reader = withPassword("ann");
        service.logins = _ -> DENY;
        IntStream.range(0, 3).forEach(_ -> bench.run(95_000));
        assertTrue(receives(reader));
        IntStream.range(0, 3).forEach(_ -> bench.run(105_000));
        assertFalse(reader.isOpen());
    }

    @Test
    void besideOneTimePasswordsAnAccountThatIsDeletedSoonAfterItsLoginIsDisconnected(
            @TempDir Path directory) throws IOException {
        startWithOneTimePasswords(directory);
        AccessBench.Reader reader = withPassword("ann");
        bench.run(10_000);
        service.logins = _ -> DENY;
        invalidate(null);
        assertFalse(reader.isOpen());
    }

    @Test
    void notFoundWithdrawsALoginOnlyWhileTheSourceDecidesOnOthers() {
        AccessBench.Reader ann = withPassword("ann");
        AccessBench.Reader bob = withPassword("bob");
        bench.run(15_000);
        LoginAnswer notFound = LoginAnswer.notFound(LoginAnswer.Result.DENY);
        service.logins = _ -> notFound;
        invalidate(null);
        bench.run(30_000);
        assertTrue(ann.isOpen() && bob.isOpen());
        service.logins = request -> request.get("username").equals("ann") ? ALLOW : notFound;
        bench.run(45_000);
        assertTrue(ann.isOpen());
        assertFalse(bob.isOpen());
    }

    @Test
    void notFoundWithdrawsASubscriptionOnlyWhileTheSourceDecidesOnOthers() {
        AccessBench.Reader ann = bench.subscribe("ann", true, "a/#");
        AccessBench.Reader bob = bench.subscribe("bob", true, "a/#");
        service.deniesWithNotFound = true;
        service.allows = _ -> false;
        bench.run(70_000);
        assertTrue(receives(ann) && receives(bob));
        service.allows = request -> request.get("username").equals("ann");
        bench.run(30_000);
        assertTrue(receives(ann));
        assertFalse(receives(bob));
    }

    @Test
    void anOutageRevokesNothingAndPostponesAnInvalidation() {
        AccessBench.Reader reader = withPassword("ann");
        service.health = SimAuthService.Health.DOWN;
        service.allows = _ -> false;
        invalidate("ann");
        bench.run(100_000);
        assertTrue(receives(reader));
        service.health = SimAuthService.Health.UP;
        bench.run(30_000);
        assertFalse(receives(reader));
    }

    @Test
    void invalidatingOneUserAsksOnlyAboutThatUser() {
        AccessBench.Reader ann = bench.subscribe("ann", true, "a/#");
        AccessBench.Reader bob = bench.subscribe("bob", true, "a/#");
        service.allows = _ -> false;
        invalidate("ann");
        assertEquals(List.of(3, 3), List.of(service.loginRequests, service.topicRequests));
        assertFalse(receives(ann));
        assertTrue(receives(bob));
    }

    @Test
    void anOutageForOnlySomeClientsLosesNoMessages() {
        AccessBench.Reader reader = bench.subscribe("ann", true, "a/#");
        AccessBench.Reader writer = bench.subscribe("bob", true, "b");
        bench.subscribe("cid", true, "c");
        service.failsOn = request -> !request.get("username").equals("cid");
        bench.run(70_000);
        assertTrue(receives(reader));
        reader.got.clear();
        writer.publish(7, "a/7");
        bench.run(10_000);
        assertEquals(List.of(), writer.acknowledged);
        service.failsOn = _ -> false;
        bench.run(7_000);
        assertEquals(List.of(7), reader.got);
    }

    @Test
    void anAccountThatTheSourceKeepsFailingOnLosesItsSubscriptions() {
        AccessBench.Reader ann = bench.subscribe("ann", true, "a/#");
        AccessBench.Reader bob = bench.subscribe("bob", true, "a/#");
        bench.subscribe("cid", true, "c");
        service.failsOn = request -> !request.get("username").equals("cid");
        invalidate("ann");
        bench.run(10_000);
        assertFalse(receives(ann));
        assertTrue(receives(bob));
        for (int minute = 0; minute < 7; minute++) {
            bench.run(60_000);
        }
        assertFalse(receives(bob));
    }

    @Test
    void aSourceThatRecoversBrieflyBetweenTwoHangsLosesNoMessage() {
        AccessBench.Reader reader = bench.subscribe("ann", true, "a/#");
        AccessBench.Reader writer = bench.subscribe("bob", true, "b");
        service.health = SimAuthService.Health.HANGING;
        writer.publish(1, "a/1");
        bench.run(500);
        int onlyAnswered = service.topicRequests + 1;
        service.allows =
                _ -> {
                    service.health =
                            service.topicRequests == onlyAnswered
                                    ? SimAuthService.Health.UP
                                    : SimAuthService.Health.HANGING;
                    return true;
                };
        bench.run(12_000);
        assertEquals(List.of(), writer.acknowledged);
        service.allows = _ -> true;
        service.health = SimAuthService.Health.UP;
        bench.run(7_000);
        assertEquals(List.of(1), reader.got);
    }

    @Test
    void aFailingTopicIsDeniedOnlyWhileTheSourceAnswersForOthers() {
        AccessBench.Reader reader = bench.subscribe("ann", true, "a/#");
        AccessBench.Reader writer = bench.subscribe("bob", true, "b");
        service.failsOn = _ -> true;
        writer.publish(1, "a/1");
        bench.run(10_000);
        assertEquals(List.of(), writer.acknowledged);
        service.failsOn = request -> request.get("topic").equals("a/bug");
        writer.publish(2, "a/bug");
        writer.publish(3, "a/3");
        bench.run(7_000);
        assertEquals(List.of(1, 3), reader.got);
        writer.publish(4, "a/bug");
        writer.publish(5, "a/5");
        bench.run(200);
        assertEquals(List.of(1, 3, 5), reader.got);
    }
}
