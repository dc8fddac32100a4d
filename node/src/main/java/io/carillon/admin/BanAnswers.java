package io.carillon.admin;

import com.google.protobuf.Timestamp;
import com.google.rpc.Code;
import io.carillon.admin.reply.AdminViews;
import io.carillon.admin.reply.Handlers;
import io.carillon.api.Refused;
import io.carillon.api.between.TakeBan;
import io.carillon.api.v1.ListBansRequest;
import io.carillon.api.v1.ListBansResponse;
import io.carillon.ban.Ban;
import io.carillon.ban.Bans;
import java.time.InstantSource;
import java.util.List;

/** Bans, as this node knows them. Calls block on the disk. */
public record BanAnswers(Bans bans, InstantSource clock) {
    private static final int PAGE_USUAL = 100;
    private static final int PAGE_MAX = 1_000;

    public void register(Handlers handlers) {
        handlers.on(ListBansRequest.class, this::list);
        handlers.onCommand(TakeBan.class, this::take);
    }

    ListBansResponse list(ListBansRequest request) {
        int size =
                request.getPageSize() <= 0 ? PAGE_USUAL : Math.min(request.getPageSize(), PAGE_MAX);
        long now = clock.millis();
        List<Ban> found =
                bans.all().stream()
                        .filter(ban -> ban.isInForce(now))
                        .filter(ban -> ban.key().compareTo(request.getPageToken()) > 0)
                        .limit(size + 1L)
                        .toList();
        ListBansResponse.Builder page = ListBansResponse.newBuilder();
        found.stream().limit(size).map(BanAnswers::describe).forEach(page::addBans);
        return page.setNextPageToken(found.size() > size ? found.get(size - 1).key() : "").build();
    }

    private static io.carillon.api.v1.Ban describe(Ban ban) {
        io.carillon.api.v1.Ban.Builder described =
                io.carillon.api.v1.Ban.newBuilder()
                        .setKind(io.carillon.api.v1.Ban.Kind.valueOf(ban.kind().toString()))
                        .setValue(ban.value())
                        .setReason(ban.reason())
                        .setSince(AdminViews.time(ban.sinceMillis()));
        if (ban.untilMillis() != Ban.FOREVER) {
            described.setUntil(AdminViews.time(ban.untilMillis()));
        }
        return described.build();
    }

    void take(TakeBan question) throws Refused {
        io.carillon.api.v1.Ban asked = question.getBan();
        try {
            Ban.Kind kind = Ban.Kind.of(asked.getKind().name());
            long now = question.getNowMillis();
            long until = asked.hasUntil() ? millis(asked.getUntil()) : Ban.FOREVER;
            if (until <= now) {
                throw new IllegalArgumentException("the ban's expiry must be in the future");
            }
            Ban ban = Ban.of(kind, asked.getValue(), asked.getReason(), now, until);
            if (!question.getLift()) {
                bans.add(ban);
                return;
            }
            Ban known = bans.find(ban.key());
            if (known == null) {
                throw new Refused(
                        Code.NOT_FOUND, ban.value() + " is not banned; see carillonctl ban list");
            }
            bans.take(List.of(known.lifted(now)));
        } catch (IllegalArgumentException e) {
            throw new Refused(Code.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        } catch (IllegalStateException e) {
            throw new Refused(Code.RESOURCE_EXHAUSTED, String.valueOf(e.getMessage()));
        }
    }

    private static long millis(Timestamp time) {
        return time.getSeconds() * 1_000 + time.getNanos() / 1_000_000;
    }
}
