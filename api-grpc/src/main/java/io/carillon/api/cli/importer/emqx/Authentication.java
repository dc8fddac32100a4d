package io.carillon.api.cli.importer.emqx;

import com.google.gson.JsonObject;
import io.carillon.api.cli.importer.ImportPlan;
import io.carillon.api.cli.importer.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The users of EMQX 5's built-in database: records of {@code {group, name}}, hash, salt, and
 * whether it is a superuser.
 */
final class Authentication {
    private Authentication() {}

    /** Returns the names of superusers. */
    static List<String> translate(Archive archive, ImportPlan plan) {
        JsonObject config = archive.config();
        List<JsonObject> chain =
                config.get("authentication") instanceof JsonObject one
                        ? List.of(one)
                        : Json.objects(config, "authentication");
        Optional<JsonObject> builtIn = Optional.empty();
        for (JsonObject each : chain) {
            String name = Json.text(each, "mechanism") + ":" + Json.text(each, "backend");
            if (name.equals("password_based:built_in_database")) {
                builtIn = Optional.of(each);
            } else {
                plan.findings()
                        .leftOut(
                                "authenticator",
                                name,
                                "set it up anew: see auth.jwt and auth.http");
            }
        }
        List<Term> records = archive.take("emqx_authn_mnesia");
        if (builtIn.isEmpty() && !records.isEmpty()) {
            plan.findings()
                    .changed(
                            "setting",
                            "password_hash_algorithm",
                            "is not in the export; the salt is taken to precede the password, as by default");
        }
        JsonObject settings = builtIn.orElseGet(JsonObject::new);
        List<String> superusers = new ArrayList<>();
        for (Term record : records) {
            String user = record.at(1).at(1).text();
            if (!record.at(1).at(0).text().equals("mqtt:global")
                    || !Json.flag(settings, "enable", true)) {
                plan.findings()
                        .leftOut(
                                "user",
                                user,
                                "is of one listener, of a gateway, or of an authenticator that is off");
                continue;
            }
            Hashes.addUser(
                    plan,
                    user,
                    Json.text(settings, "user_id_type").equals("clientid"),
                    Hashes.of(
                            Json.object(settings, "password_hash_algorithm"),
                            user,
                            record.at(3).bytes(),
                            record.at(2).text()));
            if (record.at(4).is("true") && plan.users().containsKey(user)) {
                superusers.add(user);
            }
        }
        return superusers;
    }
}
