package io.carillon.admin.http;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.QoS;
import io.carillon.testing.UserClient;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** SUBACK, {@code acl check} and {@code explain} agree on who may work on a queue. */
final class WorkerAccessTest extends AccessFixture {
    private static final String FILTER = "$share/q/jobs";
    private static final String EXCLUDED = "not in workers.users or workers.groups of work queue q";

    @Test
    void onlyTheNamedUsersAndGroupsMayWork() throws Exception {
        start(
                "workQueues.q.filter=jobs",
                "workQueues.q.workers.users=ann",
                "workQueues.q.workers.groups=backend");
        try (UserClient ann = client("ann");
                UserClient bob = client("bob");
                UserClient eve = client("eve")) {
            assertWorks(ann, "ann");

            ctl.expect(
                    7,
                    "does not reach bob: bob has no subscriptions",
                    "explain",
                    "-c",
                    "bob",
                    "-t",
                    "jobs");
            assertFalse(bob.subscribes(FILTER, QoS.AT_LEAST_ONCE));
            assertTrue(
                    ctl.run("acl", "check", "--user", "bob", "subscribe", FILTER)
                            .matches("(?s).* no +" + EXCLUDED + ".*"));
            ctl.expect(
                    7, "does not reach bob: .*" + EXCLUDED, "explain", "-c", "bob", "-t", "jobs");
            ok("PUT users/bob", "{'groups':['backend']}");
            assertWorks(bob, "bob");

            assertTrue(eve.subscribes("jobs"));
            command("yes", "acl check --user eve subscribe jobs");
            command("reaches eve", "explain -c eve -t jobs");
        }
    }

    private void assertWorks(UserClient client, String name) throws IOException {
        assertTrue(client.subscribes(FILTER, QoS.AT_LEAST_ONCE));
        command("yes", "acl check --user " + name + " subscribe " + FILTER);
        command("work queue q stores", "explain -c " + name + " -t jobs");
    }

    private UserClient client(String name) throws IOException {
        return new UserClient(mqtt(), name, name, device(name), 0, null).accepted();
    }
}
