package io.carillon.admin.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ImplicitGroupsTest extends AccessFixture {
    @Test
    void groupsOfAclFilesAndUsersAreKnownWithoutBeingStored() throws Exception {
        Path acl =
                Files.writeString(
                        folder.resolve("acl.yaml"),
                        """
        groups: {operators: [ann]}
        rules:
          - {group: backends, allow: all, topics: a}
          - {group: guests, deny: all, topics: a}
        """);
        start("acl.file=" + acl);
        String secret = device("ann");
        ok("PATCH users/ann", "{'addGroups':['lab','meters']}");
        command("is added", "group add cellar");
        command(
                "(?s)backends +0 +enabled +acl.yaml.*cellar +0 +enabled +stored.*lab +0 +enabled +users",
                "group list");
        String page = "GET groups?includeImplicit=true&pageSize=3";
        assertEquals(List.of("backends", "cellar", "guests"), rows(ok(page, ""), "groups", "name"));
        assertEquals(
                List.of("lab", "meters", "operators"),
                rows(ok(page + "&pageToken=guests", ""), "groups", "name"));
        assertFalse(ctl.run("export").contains("backends"));

        for (String group : List.of("backends", "meters", "bakends")) {
            String output = ctl.run("acl", "allow", "all", "b", "--group", group);
            assertEquals(group.equals("bakends"), output.contains("is new"), output);
        }
        command("backends +1 +enabled +stored, acl.yaml", "group list");
        ctl.expect(3, "there is no group lbb", "group", "disable", "lbb");
        assertFalse(login("ann", secret).isError());
        command("is disabled", "group disable lab");
        assertTrue(login("ann", secret).isError());
    }
}
